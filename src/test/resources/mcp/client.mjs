// Connects the official client, calls tools, and prints what it got as JSON.
// Arguments: the URL, the protocol revision or "auto", and the calls as JSON. The token is in TOKEN.
import {Client, StreamableHTTPClientTransport} from '@modelcontextprotocol/client';

const [url, revision, calls] = process.argv.slice(2);
const client = new Client({name: 'test', version: '1'},
  revision === 'auto' ? {versionNegotiation: {mode: 'auto'}} : {supportedProtocolVersions: [revision]});
const errors = [];
client.onerror = error => errors.push(String(error));
await client.connect(new StreamableHTTPClientTransport(new URL(url),
  {requestInit: {headers: {Authorization: `Bearer ${process.env.TOKEN}`}}}));

const {tools} = await client.listTools();
const results = {};
for (const [key, call] of Object.entries(JSON.parse(calls))) {
  results[key] = await client.callTool(call).catch(error => ({code: error.code, message: error.message}));
}
console.log(JSON.stringify(
  {revision: client.getNegotiatedProtocolVersion(), server: client.getServerVersion(), tools, results, errors}));
await client.close();
