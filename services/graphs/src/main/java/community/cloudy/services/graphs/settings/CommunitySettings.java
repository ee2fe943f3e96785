package community.cloudy.services.graphs.settings;

import community.cloudy.services.spi.settings.Setting;
import java.util.Optional;

/** The nodes that offer services. */
public record CommunitySettings(
    @Setting(
            value = "Ping the community's nodes",
            ca = "Mesura quant triguen a respondre els nodes de la comunitat",
            es = "Medir cuánto tardan en responder los nodos de la comunidad",
            fallback = "true")
        boolean enabled,
    @Setting(
            value = "SNMP credential to use for devices within that credential's networks",
            ca = "Nom de la credencial SNMP per als dispositius que són a les seves xarxes",
            es = "Nombre de la credencial SNMP para los dispositivos que están en sus redes",
            max = 40)
        Optional<String> credential,
    @Setting(
            value = "Maximum number of monitored nodes; those already monitored are kept",
            ca = "Quants nodes es mesuren com a màxim; els que ja es mesuren es mantenen",
            es = "Cuántos nodos se miden como máximo; los que ya se miden se mantienen",
            min = 1,
            max = 5000,
            // If every node pinged all others, traffic would grow with the square of the community.
            fallback = "100")
        int maxNodes) {}
