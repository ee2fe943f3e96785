/** Lends a public address: HAProxy passes TLS on to neighbours' front doors, by the name alone. */
package community.cloudy.services.relay;
