/**
 * Worker threads that run the cluster monitors of this member: a batch comes in, is evaluated and committed, and only then
 * published. The only place where monitors and the store meet.
 */
package io.tocsin.monitor.lane;
