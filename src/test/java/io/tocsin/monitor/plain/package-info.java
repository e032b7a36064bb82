/**
 * Random rules, each as DRL and as plain Java that loops over all facts. It imports nothing of Tocsin or Drools, so that it can
 * tell whether they are right.
 */
package io.tocsin.monitor.plain;
