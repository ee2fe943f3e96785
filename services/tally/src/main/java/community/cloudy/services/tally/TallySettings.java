package community.cloudy.services.tally;

import community.cloudy.services.spi.settings.Setting;

/** What a person can set of the tally. */
public record TallySettings(
    @Setting(
            value = "TCP port for exchanging totals",
            ca = "Port on els altres nodes recullen els totals",
            es = "Puerto en el que los demás nodos recogen los totales",
            fallback = "5482",
            min = 1,
            max = 65535)
        int port) {}
