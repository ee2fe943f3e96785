package community.cloudy.services.web.settings;

import community.cloudy.services.spi.settings.Setting;
import java.nio.file.Path;

/** A certificate that comes from elsewhere. */
public record CertificateFiles(
    @Setting(
            value = "Certificate chain (PEM)",
            ca = "El certificat, seguit dels de qui l'emet (PEM)",
            es = "El certificado, seguido de los de quien lo emite (PEM)")
        Path certificate,
    @Setting(
            value = "Private key, without a passphrase (PEM)",
            ca = "La seva clau, sense contrasenya (PEM)",
            es = "Su clave, sin contraseña (PEM)")
        Path key) {}
