/**
 * Takes any JSON that a service posts to the secret address of an incoming webhook, and passes on what it means for an alert. The owner of
 * the cluster decides what becomes of that. It imports no other source.
 *
 * <ul>
 *   <li>{@link IncomingWebhook} has the settings of a webhook. {@link IncomingWebhookReader} reads them, and the presets beside it.
 *   <li>{@link JsonBody} parses a body within limits. {@link Field} takes a text out of it, and {@link Condition} compares its state.
 *   <li>{@link BodyReader} says what a body {@linkplain Meaning means}, by a pure function that the command line uses too.
 *   <li>{@link WebhookAddresses} keeps the secrets, {@link AddressRoutes} shows them to administrators, and {@link WebhookVerticle} serves
 *       the addresses.
 *   <li>{@link MessageQueue} keeps what the owner cannot take yet.
 * </ul>
 */
package io.tocsin.collect.webhook;
