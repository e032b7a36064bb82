/** The example of {@code docs/development/write-a-receiver.md}: a receiver as it would stand in the main sources. */
package io.tocsin.notify.sms;
