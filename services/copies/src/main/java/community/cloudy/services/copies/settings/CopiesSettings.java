package community.cloudy.services.copies.settings;

import community.cloudy.services.spi.settings.Setting;

/** What a person can set of copies at neighbours. */
public record CopiesSettings(
    @Setting(
            value = "Storage offered to neighbours",
            ca = "L'espai que tenen aquí els veïns",
            es = "El espacio que tienen aquí los vecinos")
        OfferSettings offer,
    @Setting(
            value = "This node's off-site backups",
            ca = "Les còpies d'aquest node a casa dels veïns",
            es = "Las copias de este nodo en casa de los vecinos")
        OwnSettings own) {}
