/**
 * Prepares alerts and rules for people: the links of an alert, its effects, the changes before it, and a rule as it is
 * shown. It may import only {@code model}.
 */
package io.tocsin.display;
