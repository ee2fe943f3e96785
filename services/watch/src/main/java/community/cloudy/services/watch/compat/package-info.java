/** Consent as older releases store and send it, translated into agreements. */
package community.cloudy.services.watch.compat;
