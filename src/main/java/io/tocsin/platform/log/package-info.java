/**
 * The log of the process: its layouts, colours and queue. It knows no feature.
 */
package io.tocsin.platform.log;
