package community.cloudy.services.time;

import community.cloudy.services.spi.settings.Setting;
import community.cloudy.settings.Network;
import java.nio.file.Path;
import java.util.List;

/** What a person can set of the time server. */
public record TimeSettings(
    @Setting(
            value = "Use Debian's NTP servers on the Internet",
            ca = "Consulta els servidors d’hora de Debian a Internet",
            es = "Consulta los servidores de hora de Debian en Internet",
            fallback = "true")
        boolean internet,
    @Setting(
            value = "Use this machine's battery-backed clock (RTC) if there is no better source",
            ca =
                "Aquest equip té un rellotge amb pila, i la seva hora val quan ningú no en sap de millor",
            es = "Este equipo tiene un reloj con pila, y su hora vale cuando nadie sabe otra mejor",
            fallback = "false")
        boolean battery,
    @Setting(
            value = "Set the system clock",
            ca = "Posa a l’hora el rellotge d’aquest equip",
            es = "Pone en hora el reloj de este equipo",
            fallback = "false")
        boolean setClock,
    @Setting(
            value = "Additional NTP servers, by name or address",
            ca = "Més servidors d’hora, per nom o adreça",
            es = "Más servidores de hora, por nombre o dirección",
            pattern = "[A-Za-z0-9][A-Za-z0-9.:-]{0,252}",
            form = "a name or an address")
        List<String> servers,
    @Setting(
            value = "Allowed client networks; all private networks if empty",
            ca = "Xarxes que poden consultar-lo; les privades si no se n’indica cap",
            es = "Redes que pueden consultarlo; las privadas si no se indica ninguna")
        List<Network> networks,
    @Setting(
            value = "UDP port for NTP",
            ca = "Port UDP on respon",
            es = "Puerto UDP en el que responde",
            fallback = "123",
            min = 1,
            max = 65535)
        int port,
    @Setting(
            value = "Path to the executable",
            ca = "El programa",
            es = "El programa",
            fallback = "/usr/sbin/chronyd")
        Path program) {}
