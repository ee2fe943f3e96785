package community.cloudy.services.relay;

import community.cloudy.services.spi.settings.Setting;
import community.cloudy.services.spi.settings.Size;
import community.cloudy.settings.Network;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What a person can set of the relay. */
public record RelaySettings(
    @Setting(
            value = "Public address or host name of this node, shown to neighbours",
            ca = "L’adreça o el nom públic d’aquest node, que es comunica als veïns",
            es = "La dirección o el nombre público de este nodo, que se comunica a los vecinos",
            pattern = "[A-Za-z0-9.:-]{1,120}",
            form = "a name or an address")
        Optional<String> address,
    @Setting(
            value = "Monthly traffic limit per name, in both directions combined",
            ca = "Trànsit mensual de cada nom, sumant els dos sentits",
            es = "Tráfico mensual de cada nombre, sumando los dos sentidos",
            fallback = "100g")
        Size monthly,
    @Setting(
            value = "Maximum concurrent connections per name",
            ca = "Connexions simultànies de cada nom",
            es = "Conexiones simultáneas de cada nombre",
            fallback = "100",
            min = 1,
            max = 1000)
        int connections,
    @Setting(
            value = "Listen port, to which public port 443 is forwarded",
            ca = "El port on porta el port 443 de l’adreça pública",
            es = "El puerto al que lleva el puerto 443 de la dirección pública",
            fallback = "443",
            min = 1,
            max = 65535)
        int port,
    @Setting(
            value = "Listen addresses; all if empty",
            ca = "Adreces d’aquest node on respon; cap vol dir totes",
            es = "Direcciones de este nodo en las que responde; ninguna significa todas",
            max = 16)
        List<InetAddress> listen,
    @Setting(
            value = "Path to the executable",
            ca = "El programa",
            es = "El programa",
            fallback = "/usr/sbin/haproxy")
        Path program,
    @Setting(
            value = "Networks that may open the apps of tunnel guests; private ones if empty",
            ca =
                "Xarxes que poden obrir les aplicacions dels veïns amb túnel; les privades si és buit",
            es =
                "Redes que pueden abrir las aplicaciones de los vecinos con túnel; las privadas si está vacío",
            max = 50)
        List<Network> networks) {}
