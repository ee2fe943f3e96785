package community.cloudy.services.web.settings;

import community.cloudy.base.InvalidValueException;
import community.cloudy.base.Message;
import community.cloudy.services.spi.Entrance;
import community.cloudy.services.spi.settings.PersonName;
import community.cloudy.services.spi.settings.Setting;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a person can set of the front door. */
public record WebSettings(
    @Setting(
            value = "The community's DNS zone, as served by the bind module",
            ca = "La zona dels noms de la comunitat, tal com la serveix el mòdul bind",
            es = "La zona de los nombres de la comunidad, tal como la sirve el módulo bind",
            fallback = "cloudy.internal")
        DomainName zone,
    @Setting(
            value = "Your own domain, under which the sites are also served",
            ca = "Un domini propi sota el qual també hi ha els llocs web",
            es = "Un dominio propio bajo el que también están los sitios web")
        Optional<DomainName> domain,
    @Setting(
            value = "Externally issued certificates, such as for your own domain",
            ca = "Certificats que vénen de fora, com ara per a aquest domini",
            es = "Certificados que vienen de fuera, como para ese dominio",
            max = 16)
        List<CertificateFiles> certificates,
    @Setting(
            value =
                "Fingerprint of the only CA that may sign this node's certificate; by default the one that did before",
            ca = "L'única arrel que pot avalar aquest node; cap vol dir la que ja ho ha fet",
            es =
                "La única raíz que puede avalar este nodo; ninguna significa la que ya lo ha hecho")
        Optional<Fingerprint> root,
    @Setting(
            value = "Serve the dashboard through the reverse proxy",
            ca = "Si el tauler del node també té un nom",
            es = "Si el panel del nodo también tiene un nombre",
            fallback = "true")
        boolean dashboard,
    @Setting(
            value =
                "Open the dashboard by this node's name: trusts the client address that the proxy forwards",
            ca =
                "Obre el tauler pel nom d’aquest node: el node es refia llavors del que la porta diu de qui truca",
            es =
                "Abrir el panel por el nombre de este nodo: el nodo se fía entonces de lo que la puerta dice de quién llama",
            fallback = "false")
        boolean trusted,
    @Setting(
            value = "Access rules by site id; other sites are public unless they inherit a rule",
            ca =
                "Qui pot obrir cada lloc web, per identificador; la resta són oberts, tret que heretin una regla",
            es =
                "Quién puede abrir cada sitio web, por identificador; los demás están abiertos, salvo que hereden una regla",
            max = 500)
        Map<String, Allowed> allow,
    @Setting(
            value = "Sites published on the Internet",
            ca = "Quins llocs web s’obren des d’Internet",
            es = "Qué sitios web se abren desde Internet")
        OutsideSettings outside,
    @Setting(
            value = "Listen addresses; all if empty",
            ca = "Adreces d'aquest node on respon; cap vol dir totes",
            es = "Direcciones de este nodo en las que responde; ninguna significa todas",
            max = 16)
        List<InetAddress> listen,
    @Setting(
            value = "HTTPS port",
            ca = "El port per a HTTPS",
            es = "El puerto para HTTPS",
            fallback = "443",
            min = 1,
            max = 65535)
        int httpsPort,
    @Setting(
            value = "HTTP port",
            ca = "El port per a HTTP",
            es = "El puerto para HTTP",
            fallback = "80",
            min = 1,
            max = 65535)
        int httpPort,
    @Setting(
            value = "Path to the executable",
            ca = "El programa",
            es = "El programa",
            fallback = "/usr/bin/caddy")
        Path program,
    @Setting(
            value = "Caddy image, with run: container",
            ca = "La imatge, si s'executa en un contenidor",
            es = "La imagen, si se ejecuta en un contenedor",
            fallback = "caddy:2",
            pattern = "[a-z0-9][A-Za-z0-9._:/@-]{0,254}",
            form = "the name of an image")
        String image,
    @Setting(
            value = "User to run as; by default caddy if the agent is root, else the agent's user",
            ca = "L'usuari amb què s'executa; cap vol dir caddy si l'agent és root",
            es = "El usuario con el que se ejecuta; ninguno significa caddy si el agente es root",
            pattern = "[a-z_][a-z0-9_-]{0,31}",
            form = "the name of an account")
        Optional<String> user,
    @Setting(
            value = "A publicly trusted certificate in the community's own domain",
            ca = "Un certificat de confiança pública al domini de la comunitat",
            es = "Un certificado de confianza pública en el dominio de la comunidad")
        PublicCertificateSettings publicCertificate,
    @Setting(
            value = "Apps at this node's address, without DNS and HTTPS",
            ca = "Aplicacions a l’adreça d’aquest node, sense DNS ni HTTPS",
            es = "Aplicaciones en la dirección de este nodo, sin DNS ni HTTPS")
        HomeSettings home,
    @Setting(
            value =
                "Local admins whose password hashes and one-time codes may be copied to a standby",
            ca =
                "Administradors locals de qui es poden copiar a un node de reserva els hash de contrasenya i els codis d'un sol ús",
            es =
                "Administradores locales cuyos hash de contraseña y códigos de un solo uso pueden copiarse a un nodo de reserva",
            max = 100)
        List<PersonName> standbyAdmins) {

  /** Checks how things go together. */
  public WebSettings {
    certificates = List.copyOf(certificates);
    listen = List.copyOf(listen);
    allow = Map.copyOf(allow);
    standbyAdmins = List.copyOf(standbyAdmins);
    if (publicCertificate.zone().equals(Optional.of(zone))) {
      throw new InvalidValueException(Message.of("public-zone-differs"));
    } else if (httpPort == httpsPort) {
      throw new InvalidValueException(Message.of("web-ports-differ"));
    } else if (!outside.names().isEmpty()
        && (outside.port() == httpPort || outside.port() == httpsPort)) {
      throw new InvalidValueException(Message.of("outside-port-differs"));
    }
  }

  /** Returns where people reach it, on a node known by the address {@code own}. */
  public Entrance entrance(InetAddress own) {
    return Entrance.of(own, listen);
  }
}
