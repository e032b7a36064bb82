/** The example of {@code docs/development/architecture.md}: a receiver as it would stand in the main sources. */
package io.tocsin.notify.sms;
