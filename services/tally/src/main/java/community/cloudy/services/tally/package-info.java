/**
 * What each node gives. Every node signs its own counts of a month, all pass these statements on,
 * and whoever reads adds up what both sides have signed.
 */
package community.cloudy.services.tally;
