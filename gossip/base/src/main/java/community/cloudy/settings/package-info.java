/**
 * How what people write is read, wherever they write it: text files in the encodings that their
 * programs use, and single values in the spellings that they know. Uses nothing else of Cloudy.
 */
@NullMarked
package community.cloudy.settings;

import org.jspecify.annotations.NullMarked;
