package community.cloudy.services.spi;

import java.nio.file.Path;

/**
 * A folder or device outside a module's own folder that its settings name. The node reports one
 * that it cannot use, with the command that opens it.
 *
 * @param writes whether files are made in it
 * @param setting the key that names it, below the module's
 */
public record PathUse(Path path, boolean writes, String setting) {}
