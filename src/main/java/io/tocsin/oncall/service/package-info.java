/**
 * Stores and serves what people change while Tocsin runs: overrides, contact methods and calendar feeds.
 */
package io.tocsin.oncall.service;
