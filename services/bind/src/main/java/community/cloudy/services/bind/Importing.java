package community.cloudy.services.bind;

import community.cloudy.base.Message;
import community.cloudy.services.bind.guifi.Documents;
import community.cloudy.services.bind.settings.GuifiSettings;
import community.cloudy.services.spi.LastGood;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ServiceException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/** Takes documents over, and remembers what came of it. May be used from any thread. */
final class Importing {
  private final ModuleContext context;
  private final LastGood input;

  Importing(ModuleContext context, Path kept) {
    this.context = context;
    input = new LastGood("bind.guifi", context.clock());
    input.storedIn(kept.resolve("domains.xml"));
    input.storedIn(kept.resolve("addresses.xml"));
  }

  /**
   * Reads the documents of the settings' sources and takes them over, all or none.
   *
   * @param taker makes them count, or refuses
   * @return how many zones come of them
   * @throws ServiceException with the reason if they are not taken over
   */
  int now(GuifiSettings settings, Consumer<Documents> taker) {
    if (!hasSources(settings)) {
      return 0;
    }
    try {
      Documents fetched = Documents.fetched(settings);
      int zones = fetched.count(settings, context.address());
      taker.accept(fetched);
      input.succeeded();
      return zones;
    } catch (ServiceException e) {
      input.failed(Message.from(e));
      throw e;
    }
  }

  private static boolean hasSources(GuifiSettings settings) {
    return settings.domains().isPresent() || settings.addresses().isPresent();
  }

  /** Returns what came of it, if the settings have sources. */
  Optional<LastGood> outcome(GuifiSettings settings) {
    return Optional.of(input).filter(any -> hasSources(settings));
  }
}
