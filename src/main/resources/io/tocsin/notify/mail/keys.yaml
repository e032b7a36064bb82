# The keys of a receiver of type mail. The head of io/tocsin/config/keys.yaml explains the attributes.
section: receivers
kinds:
  mail:
    about: by SMTP
    by_label: [to]
    include: [plain_http, message]
    keys:
      server:
        {type: host_port, example: "smtp.example.org:587", about: "host:port",
         required: "write host:port of the mail server, such as smtp.example.org:587",
         invalid: "is not host:port; write the port too, such as smtp.example.org:587"}
      encryption:
        {one_of: [starttls, tls, none], example: starttls, otherwise: "tls for port 465, none on loopback, else starttls",
         invalid: "unknown value {value}; allowed: {allowed}", about: none to another host only without user}
      ca: {type: pem, example: secrets/mail-ca.pem, otherwise: those that Java trusts, about: authorities of the server}
      user: {example: tocsin, about: account at the server}
      password: {secret: true, about: of user}
      oauth:
        about: instead of password, for Microsoft 365 and Google
        keys:
          tenant:
            {example: example.onmicrosoft.com, pattern: '[A-Za-z0-9][A-Za-z0-9.-]*', about: "Microsoft 365: the id or a domain
             of the directory",
             invalid: "is not a tenant; write the Directory (tenant) ID, or a domain such as example.onmicrosoft.com"}
          client_id: {required: write the id of the application, field: id, about: "without service_account: the application"}
          client_secret: {secret: true, required: write the secret of the application, field: secret, about: with client_id}
          refresh_token: {secret: true, about: "a Google account, with client_id"}
          service_account: {secret: true, about: "Google Workspace: the JSON key, instead of the keys above"}
          token_url: {type: receiver_url, example: "https://login.example.org/token", otherwise: that of Microsoft or Google, about: gives tokens}
          scope: {otherwise: that for SMTP at Microsoft or Google, about: what tokens are for}
      from: {example: Tocsin <tocsin@example.org>, required: write the sender's address, about: the sender}
      to:
        {list: true, example: [oncall@example.org], about: the recipients,
         required: "write a list of addresses, such as [oncall@example.org]"}
