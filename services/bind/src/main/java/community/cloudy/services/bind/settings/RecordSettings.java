package community.cloudy.services.bind.settings;

import community.cloudy.services.spi.settings.Setting;
import java.time.Duration;
import java.util.Optional;

/** A record of a zone. */
public record RecordSettings(
    @Setting(
            value = "Record name, relative or fully qualified; @ is the zone itself, * a wildcard",
            ca =
                "Nom dins de la zona, sencer o sense la zona; @ és la zona mateixa, * qualsevol"
                    + " altre",
            es =
                "Nombre dentro de la zona, entero o sin la zona; @ es la zona misma, * cualquier"
                    + " otro",
            fallback = "@",
            max = 255)
        String name,
    @Setting(
            value = "Type, such as a, aaaa, cname, mx, ns, ptr, srv, txt or caa",
            ca = "Tipus, com ara a, aaaa, cname, mx, ns, ptr, srv, txt o caa",
            es = "Tipo, como a, aaaa, cname, mx, ns, ptr, srv, txt o caa",
            max = 20)
        RecordType type,
    @Setting(
            value = "Record value, such as an address or a name; the literal text for txt",
            ca = "Què es respon: una adreça, un nom, o el que demani el tipus; el text per a txt",
            es =
                "Qué se responde: una dirección, un nombre, o lo que pida el tipo; el texto para"
                    + " txt",
            max = 60_000)
        String value,
    @Setting(
            value = "Time to live (TTL)",
            ca = "Quant de temps ho poden guardar els altres",
            es = "Cuánto tiempo lo pueden guardar los demás")
        Optional<Duration> ttl,
    @Setting(
            value = "View in which the record is served, within the zone's views",
            ca = "A qui es respon, dels qui veuen la zona",
            es = "A quién se responde, de los que ven la zona",
            fallback = "both")
        View view) {}
