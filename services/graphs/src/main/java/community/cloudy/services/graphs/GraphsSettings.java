package community.cloudy.services.graphs;

import community.cloudy.base.InvalidValueException;
import community.cloudy.base.Message;
import community.cloudy.services.graphs.settings.AlertSettings;
import community.cloudy.services.graphs.settings.CnmlSettings;
import community.cloudy.services.graphs.settings.CommunitySettings;
import community.cloudy.services.graphs.settings.CredentialSettings;
import community.cloudy.services.graphs.settings.CsvSettings;
import community.cloudy.services.graphs.settings.DeviceSettings;
import community.cloudy.services.graphs.settings.LimitsSettings;
import community.cloudy.services.graphs.settings.PingSettings;
import community.cloudy.services.graphs.settings.SnmpSettings;
import community.cloudy.services.graphs.settings.Sources;
import community.cloudy.services.graphs.snpservices.SnpSettings;
import community.cloudy.services.graphs.store.StoreSettings;
import community.cloudy.services.spi.settings.Setting;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What a person can set of the graph server. */
public record GraphsSettings(
    @Setting(
            value = "Polling interval, 10s to 300s",
            ca = "Cada quant es consulten els dispositius, de 10s a 300s",
            es = "Cada cuánto se consultan los dispositivos, de 10s a 300s",
            fallback = "300s")
        Duration interval,
    @Setting(
            value = "Devices to monitor",
            ca = "Dispositius que es vigilen",
            es = "Dispositivos que se vigilan")
        List<DeviceSettings> devices,
    @Setting(
            value = "Device list in CNML",
            ca = "La llista de dispositius de la comunitat, en CNML",
            es = "La lista de dispositivos de la comunidad, en CNML")
        CnmlSettings cnml,
    @Setting(
            value = "Device list in CSV, from a spreadsheet or snpservices",
            ca = "Una llista de dispositius, com la desa un full de càlcul o la llegia snpservices",
            es =
                "Una lista de dispositivos, como la guarda una hoja de cálculo o la leía"
                    + " snpservices")
        CsvSettings csv,
    @Setting(
            value = "Monitoring of the community's nodes",
            ca = "Els nodes de la comunitat que coneix el gossip",
            es = "Los nodos de la comunidad que conoce el gossip")
        CommunitySettings community,
    @Setting(
            value = "Credentials for polling",
            ca = "Amb què es poden consultar els dispositius",
            es = "Con qué se pueden consultar los dispositivos")
        List<CredentialSettings> credentials,
    @Setting(
            value = "SNMP polling",
            ca = "Com es consulten els dispositius per SNMP",
            es = "Cómo se consultan los dispositivos por SNMP")
        SnmpSettings snmp,
    @Setting(
            value = "Latency measurement (ping)",
            ca = "Quant triguen a respondre els dispositius",
            es = "Cuánto tardan en responder los dispositivos")
        PingSettings ping,
    @Setting(
            value = "Storage of measurements",
            ca = "Com es desen les mesures",
            es = "Cómo se guardan las medidas")
        StoreSettings store,
    @Setting(
            value = "Thresholds for link problems",
            ca = "A partir d'on cal que algú miri un enllaç",
            es = "A partir de dónde hace falta que alguien mire un enlace")
        LimitsSettings limits,
    @Setting(
            value = "Compatibility with guifi.net's snpservices",
            ca = "Respostes per a programes que coneixen l'snpservices de guifi.net",
            es = "Respuestas para programas que conocen el snpservices de guifi.net")
        SnpSettings snpservices,
    @Setting(
            value = "Alerts for device outages, busy links and fading signals",
            ca = "Missatges quan cau un dispositiu, o un enllaç s'omple o s'afebleix",
            es = "Mensajes cuando cae un dispositivo, o un enlace se llena o se debilita")
        AlertSettings alerts) {
  private static final int MIN_SECONDS = 10;
  private static final int MAX_SECONDS = 300;

  /** Checks the interval, and that names fit together. */
  public GraphsSettings {
    devices = List.copyOf(devices);
    credentials = List.copyOf(credentials);
    if (interval.toSeconds() < MIN_SECONDS || interval.toSeconds() > MAX_SECONDS) {
      throw new InvalidValueException(Message.of("graphs-interval-bounds"));
    }
    var unused = new Sources(devices, cnml, csv, community, credentials);
  }

  /** Tells of a device's id whether alerts tell of it. */
  Predicate<String> alerted() {
    Set<String> written = devices.stream().map(DeviceSettings::id).collect(Collectors.toSet());
    return id ->
        switch (alerts.of()) {
          case DEVICES -> written.contains(id);
          case ALL -> true;
          case NONE -> false;
        };
  }

  Sources sources() {
    return new Sources(devices, cnml, csv, community, credentials);
  }
}
