package community.cloudy.services.standin;

import community.cloudy.services.spi.settings.Setting;
import community.cloudy.services.spi.settings.Size;
import java.util.Optional;

/** The settings of the failover module. */
public record StandInSettings(
    @Setting(
            value = "Largest replica of a neighbour's app, such as 20g; no limit if empty",
            ca =
                "Mida màxima de la còpia d’una aplicació d’un veí, com 20g; sense límit si és buit",
            es =
                "Tamaño máximo de la copia de una aplicación de un vecino, como 20g; sin límite si está vacío")
        Optional<Size> maxSize) {}
