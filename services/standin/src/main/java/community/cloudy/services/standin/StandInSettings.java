package community.cloudy.services.standin;

import community.cloudy.services.spi.settings.Setting;

/** What a person can set of standing in. */
public record StandInSettings(
    @Setting(
            value = "TCP port for failover status and replication",
            ca = "Port on l’altre node recull notícies i còpies",
            es = "Puerto en el que el otro nodo recoge noticias y copias",
            fallback = "7048",
            min = 1,
            max = 65535)
        int port) {}
