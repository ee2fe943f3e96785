/** What every room needs: files that survive a power cut, safe text, deadlines, refusals. */
package community.cloudy.base;
