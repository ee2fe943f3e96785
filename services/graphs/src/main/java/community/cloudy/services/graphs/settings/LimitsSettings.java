package community.cloudy.services.graphs.settings;

import community.cloudy.services.spi.settings.Setting;

/** From where on a link needs somebody to look at it. */
public record LimitsSettings(
    @Setting(
            value = "High load threshold, in percent of the link speed",
            ca = "Càrrega que és molta, en percentatge de la velocitat",
            es = "Carga que es mucha, en porcentaje de la velocidad",
            fallback = "80",
            min = 1,
            max = 100)
        int load,
    @Setting(
            value = "Weak signal threshold, in dBm",
            ca = "Senyal que és feble, en dBm",
            es = "Señal que es débil, en dBm",
            fallback = "-75",
            min = -100,
            max = -30)
        int signal,
    @Setting(
            value = "Fading threshold: signal drop over weeks, in dB",
            ca = "Quants dB pot perdre un senyal al llarg de setmanes",
            es = "Cuántos dB puede perder una señal a lo largo de semanas",
            fallback = "4",
            min = 1,
            max = 50)
        int fade,
    @Setting(
            value = "Packet loss threshold, in percent",
            ca = "Peticions d'eco perdudes que són moltes, en percentatge",
            es = "Peticiones de eco perdidas que son muchas, en porcentaje",
            fallback = "20",
            min = 1,
            max = 100)
        int loss) {}
