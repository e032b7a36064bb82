/**
 * The fixtures that integration tests share; the tests of each feature have a package below this one. They use Tocsin
 * as users do, either from the jar ({@link ProcessAppliance}) or in the test's process ({@link LocalAppliance}).
 */
package io.tocsin.it;
