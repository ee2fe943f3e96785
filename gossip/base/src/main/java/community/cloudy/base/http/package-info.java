/**
 * HTTP/1.1 for clients on sockets that the JDK's client cannot use or would not give up; the fields
 * of forms.
 */
package community.cloudy.base.http;
