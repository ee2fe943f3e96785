package community.cloudy.services.images.settings;

import community.cloudy.base.InvalidValueException;
import community.cloudy.base.Message;
import community.cloudy.services.spi.settings.Setting;
import community.cloudy.services.spi.settings.Size;
import community.cloudy.services.spi.settings.Times;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What can be set. */
public record ImagesSettings(
    @Setting(
            value = "Share the cache with neighbours",
            ca = "Si els veïns reben el que hi ha aquí",
            es = "Si los vecinos reciben lo que hay aquí",
            fallback = "true")
        boolean share,
    @Setting(
            value =
                "Cache size, in addition to Docker's storage; least recently used data go first",
            ca = "Espai per al que es desa, a més del del motor; el menys usat se'n va primer",
            es =
                "Espacio para lo que se guarda, además del del motor; lo menos usado se va primero",
            fallback = "4g")
        Size room,
    @Setting(
            value = "Total upload limit in Mbit/s; 0 for no limit",
            ca = "Màxim de megabits per segon que reben els veïns en total; 0 vol dir sense límit",
            es = "Máximo de megabits por segundo que reciben los vecinos en total; 0 es sin límite",
            fallback = "0",
            max = 100_000)
        double rate,
    @Setting(
            value = "Sharing hours, such as 22:00-08:00; always if empty",
            ca = "Quan reben els veïns, com ara 22:00-08:00; sempre si no s'escriu res",
            es = "Cuándo reciben los vecinos, como 22:00-08:00; siempre si no se escribe nada")
        List<Times> hours,
    @Setting(
            value = "Monthly upload limit, such as 100g",
            ca = "Màxim que reben els veïns en un mes, com ara 100g",
            es = "Máximo que reciben los vecinos en un mes, como 100g")
        Optional<Size> monthly,
    @Setting(
            value = "Registries whose images are shared; the major public ones if empty",
            ca =
                "Registres les imatges dels quals es comparteixen; els públics grans si no s'escriu"
                    + " res",
            es =
                "Registros cuyas imágenes se comparten; los públicos grandes si no se escribe nada")
        List<Registry> registries,
    @Setting(
            value = "Sites whose books (.zim) are shared; Kiwix's site if empty",
            ca =
                "Llocs els llibres (.zim) dels quals es comparteixen; el de Kiwix si no s'escriu"
                    + " res",
            es = "Sitios cuyos libros (.zim) se comparten; el de Kiwix si no se escribe nada")
        List<Registry> libraries,
    @Setting(
            value = "Announce Debian's apt-cacher-ng if it runs on this machine",
            ca = "Si s'anuncia l'apt-cacher-ng de Debian, si funciona en aquesta màquina",
            es = "Si se anuncia el apt-cacher-ng de Debian, si funciona en esta máquina",
            fallback = "true")
        boolean packages,
    @Setting(
            value = "TCP port at which this node's apps fetch books",
            ca = "Port on les aplicacions d’aquest node recullen llibres",
            es = "Puerto en el que las aplicaciones de este nodo recogen libros",
            fallback = "5481",
            min = 1,
            max = 65535)
        int port,
    @Setting(
            value = "Loopback port for Docker",
            ca = "Port local on demana el motor",
            es = "Puerto local en el que pide el motor",
            fallback = "5480",
            min = 1,
            max = 65535)
        int enginePort) {
  private static final List<Registry> PUBLIC =
      Stream.of(
              Registry.HUB,
              "ghcr.io",
              "quay.io",
              "codeberg.org",
              "lscr.io",
              "gcr.io",
              "registry.gitlab.com",
              "registry.k8s.io",
              "public.ecr.aws",
              "mcr.microsoft.com")
          .map(Registry::new)
          .toList();

  private static final List<Registry> KIWIX =
      Stream.of("download.kiwix.org", "lb.download.kiwix.org", "mirror.download.kiwix.org")
          .map(Registry::new)
          .toList();

  /** Refuses one port for both doors. */
  public ImagesSettings {
    if (port == enginePort) {
      throw new InvalidValueException(Message.of("image-ports-differ", port));
    }
  }

  /** Returns the registry of that host and port, if its images are shared. */
  public Optional<Registry> registry(String host) {
    return find(registries.isEmpty() ? PUBLIC : registries, host);
  }

  /** Returns the site of that host and port, if its books are shared. */
  public Optional<Registry> library(String host) {
    return find(libraries.isEmpty() ? KIWIX : libraries, host);
  }

  /** Returns the one or the other of that host and port. */
  public Optional<Registry> source(String host) {
    return registry(host).or(() -> library(host));
  }

  private static Optional<Registry> find(List<Registry> all, String host) {
    return all.stream().filter(one -> one.host().equals(host)).findFirst();
  }
}
