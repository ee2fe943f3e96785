package community.cloudy.services.peerstreamer;

import community.cloudy.base.InvalidValueException;
import community.cloudy.base.Message;
import community.cloudy.services.spi.settings.Setting;
import community.cloudy.services.spi.workload.Account;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What a person can set of live video. */
public record PeerstreamerSettings(
    @Setting(
            value =
                "Transport for published channels: segments (needs only ffmpeg), peerstreamer, or auto to use peerstreamer if installed",
            ca =
                "Què porta els canals d'aquí: segments (n'hi ha prou amb ffmpeg), peerstreamer o"
                    + " auto",
            es = "Qué lleva los canales de aquí: segments (basta con ffmpeg), peerstreamer o auto",
            fallback = "auto")
        Engine engine,
    @Setting(
            value = "TCP port for links to films",
            ca = "Port TCP dels enllaços a pel·lícules",
            es = "Puerto TCP de los enlaces a películas",
            fallback = "6180",
            min = 1024,
            max = 65535)
        int port,
    @Setting(
            value = "Number of nodes served directly per channel; they relay to the rest",
            ca = "Quants nodes reben un canal directament d'aquest; els altres, d'aquests",
            es = "Cuántos nodos reciben un canal directamente de este; los demás, de estos",
            fallback = "2",
            min = 1,
            max = 16)
        int copies,
    @Setting(
            value = "Buffer length per channel, for relaying and rewinding",
            ca = "Quanta estona de cada canal es desa, per als altres nodes i per rebobinar",
            es = "Cuánto de cada canal se guarda, para los demás nodos y para rebobinar",
            fallback = "2m")
        Duration keep,
    @Setting(
            value = "Transcode video that browsers cannot play; uses much of a CPU core",
            ca =
                "Converteix el que els navegadors no poden mostrar; ocupa bona part d'un"
                    + " processador",
            es =
                "Convierte lo que los navegadores no pueden mostrar; ocupa buena parte de un"
                    + " procesador",
            fallback = "true")
        boolean convert,
    @Setting(
            value = "Path to the streamer",
            ca = "El programa que retransmet",
            es = "El programa que retransmite",
            fallback = "/opt/peerstreamer/streamer-udp-grapes-static")
        Path program,
    @Setting(
            value =
                "Streamer variant: classic (streamer-udp-grapes), engine (pstreamer), or auto to detect it",
            ca = "Línia d'ordres del programa: classic, engine o auto",
            es = "Línea de órdenes del programa: classic, engine o auto",
            fallback = "auto")
        Dialect dialect,
    @Setting(
            value = "Network interface of the streamer; by default the one with the node's address",
            ca = "Interfície de xarxa del programa",
            es = "Interfaz de red del programa",
            pattern = "[A-Za-z0-9][A-Za-z0-9_.-]{0,14}",
            form = "the name of a network card, such as eth0")
        Optional<String> networkInterface,
    @Setting(
            value = "UDP ports for peers, one per channel",
            ca = "Ports UDP on els altres troben els canals",
            es = "Puertos UDP donde los demás encuentran los canales",
            fallback = "6200-6299")
        PortRange p2pPorts,
    @Setting(
            value = "Internal UDP ports, three per channel; block them in the firewall",
            ca = "Ports UDP interns del node; tanqueu-los als altres",
            es = "Puertos UDP internos del nodo; ciérrelos a los demás",
            fallback = "17200-17999")
        PortRange localPorts,
    @Setting(
            value = "Maximum number of channels",
            ca = "Màxim de canals alhora",
            es = "Máximo de canales a la vez",
            fallback = "8",
            min = 1,
            max = 64)
        int maxChannels,
    @Setting(
            value = "Maximum bitrate per channel, in kbit/s",
            ca = "Màxim de kbit/s d'un canal",
            es = "Máximo de kbit/s de un canal",
            fallback = "5000",
            min = 100,
            max = 100_000)
        int maxChannelKbit,
    @Setting(
            value = "Maximum total bitrate, in kbit/s",
            ca = "Màxim de kbit/s de tots els canals",
            es = "Máximo de kbit/s de todos los canales",
            fallback = "20000",
            min = 100,
            max = 1_000_000)
        int maxKbit,
    @Setting(
            value = "Idle time after which a channel is stopped and retried later",
            ca = "Atura un canal que no porta res durant aquest temps",
            es = "Detiene un canal que no lleva nada durante este tiempo",
            fallback = "30s")
        Duration idleTimeout,
    @Setting(
            value = "Disk space that recordings must leave free, in MB",
            ca = "MB que les gravacions deixen lliures al disc",
            es = "MB que las grabaciones dejan libres en el disco",
            fallback = "1000",
            min = 100,
            max = 100_000_000)
        int freeMb,
    @Setting(
            value = "Additional folders from which files may be published",
            ca = "Carpetes amb fitxers que es poden publicar",
            es = "Carpetas con archivos que se pueden publicar")
        List<Path> paths,
    @Setting(
            value = "Camera or capture card that may be published, such as /dev/video0",
            ca = "Càmeres que es poden publicar",
            es = "Cámaras que se pueden publicar")
        List<Path> devices,
    @Setting(
            value = "Path to ffmpeg, which reads sources and produces HLS",
            ca = "ffmpeg, que llegeix les fonts i fa HLS",
            es = "ffmpeg, que lee las fuentes y hace HLS",
            fallback = "/usr/bin/ffmpeg")
        Path ffmpeg,
    @Setting(
            value = "Path to VLC, which reads sources if ffmpeg is missing",
            ca = "VLC, que llegeix les fonts si no hi ha ffmpeg",
            es = "VLC, que lee las fuentes si no hay ffmpeg",
            fallback = "/usr/bin/vlc")
        Path vlc,
    @Setting(
            value = "Produce HLS for browsers",
            ca = "Fa HLS de cada canal, per als navegadors",
            es = "Hace HLS de cada canal, para los navegadores",
            fallback = "true")
        boolean hls,
    @Setting(
            value = "User to run as; the agent's user if not set",
            ca = "Usuari amb què s'executen els programes",
            es = "Usuario con el que se ejecutan los programas",
            pattern = "[a-z_][a-z0-9_-]{0,31}",
            form = "the name of an account")
        Optional<String> user,
    @Setting(
            value = "URL of an existing peerstreamer-ng, with run: external",
            ca = "On respon un peerstreamer-ng extern",
            es = "Dónde responde un peerstreamer-ng externo",
            fallback = "http://127.0.0.1:3000",
            pattern = "http://(127\\.0\\.0\\.1|localhost):[0-9]{1,5}",
            form = "like http://127.0.0.1:8080")
        String address) {
  private static final Duration SHORTEST = Duration.ofSeconds(2);
  private static final Duration LONGEST = Duration.ofHours(1);
  private static final Duration LEAST_KEPT = Duration.ofSeconds(20);

  /** What carries a channel from node to node. */
  public enum Engine {
    /** PeerStreamer where its program is there, else segments. */
    AUTO,
    /** The agents themselves, with ffmpeg. */
    SEGMENTS,
    /** PeerStreamer. */
    PEERSTREAMER
  }

  /** Checks what depends on each other. */
  public PeerstreamerSettings {
    paths = List.copyOf(paths);
    devices = List.copyOf(devices);
    if (p2pPorts.overlaps(localPorts)) {
      throw new InvalidValueException(Message.of("video-ports-overlap"));
    }
    if (idleTimeout.compareTo(SHORTEST) < 0 || idleTimeout.compareTo(LONGEST) > 0) {
      throw new InvalidValueException(Message.of("video-idle-bounds"));
    }
    if (keep.compareTo(LEAST_KEPT) < 0 || keep.compareTo(LONGEST) > 0) {
      throw new InvalidValueException(Message.of("video-keep-bounds"));
    }
    if (maxChannelKbit > maxKbit) {
      throw new InvalidValueException(Message.of("channel-rate-bounds"));
    }
  }

  /** Returns {@link #user} where the agent can switch to it. */
  Optional<String> runUser() {
    return Account.ifPossible(user);
  }

  /** Tells whether what runs by these settings would run by {@code other} the same. */
  boolean runsAs(PeerstreamerSettings other) {
    return program.equals(other.program)
        && port == other.port
        && copies == other.copies
        && keep.equals(other.keep)
        && convert == other.convert
        && dialect == other.dialect
        && networkInterface.equals(other.networkInterface)
        && ffmpeg.equals(other.ffmpeg)
        && vlc.equals(other.vlc)
        && hls == other.hls
        && user.equals(other.user)
        && address.equals(other.address);
  }
}
