package community.cloudy.services.syncthing;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.services.spi.ServiceException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What Syncthing is doing, as it said last.
 *
 * @param id of the own device
 * @param version of Syncthing
 * @param folders by id
 * @param devices by id, without the own
 * @param pendingDevices names of devices that want to connect and are not known, by id
 * @param pendingFolders what known devices offer and is not shared
 */
record View(
    String id,
    String version,
    SortedMap<String, Folder> folders,
    SortedMap<String, Device> devices,
    SortedMap<String, String> pendingDevices,
    List<Offer> pendingFolders) {
  /** Nothing known yet. */
  static final View NONE =
      new View("", "", new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), List.of());

  /**
   * A shared folder.
   *
   * @param keeps whether what other devices delete stays here
   * @param state Syncthing's word: idle, scanning, syncing, error, …
   * @param needBytes what is still to come
   * @param errors how many files cannot be synchronised
   * @param troubles the first of these
   */
  record Folder(
      String label,
      String path,
      String type,
      boolean keeps,
      boolean paused,
      List<String> devices,
      String state,
      String error,
      long bytes,
      long needBytes,
      long errors,
      List<Trouble> troubles) {
    /** Tells whether its path is gone, or is another folder than the one that was shared. */
    boolean isMissing() {
      return error.startsWith("folder marker missing") || error.startsWith("folder path missing");
    }

    boolean hasErrors() {
      return state.equals("error") || errors > 0;
    }

    boolean canBeFetched() {
      return isMissing() && devices.size() > 1 && !type.equals("sendonly");
    }
  }

  /**
   * A device of somebody else.
   *
   * @param met whether it ever connected
   * @param done how much of each folder it has, in percent
   * @param lacks how many bytes of each it lacks
   * @param refuses which folders it does not share, or not yet
   * @param silent of which folders it never told a file: it has not taken them, or they are empty
   * @param changes for each folder, a number that grows whenever a file arrives or changes there
   * @param addresses where it is looked for
   */
  record Device(
      String name,
      boolean paused,
      boolean connected,
      boolean met,
      String address,
      Map<String, Double> done,
      Map<String, Long> lacks,
      List<String> refuses,
      List<String> silent,
      Map<String, Long> changes,
      List<String> addresses) {}

  /**
   * A folder that a device offers.
   *
   * @param encrypted whether this node is to keep it without being able to read it
   */
  record Offer(String folder, String label, String device, boolean encrypted) {}

  /** Returns the names of the devices that have told of no file in a folder that is for them. */
  List<String> silent(String folder) {
    return devices.values().stream()
        .filter(device -> device.silent().contains(folder))
        .map(Device::name)
        .toList();
  }

  /** Asks for everything. */
  static View of(SyncthingApi api) {
    try {
      return read(api);
    } catch (ServiceException e) {
      if (e.code() != ServiceException.Code.NOT_FOUND) {
        throw e;
      }
      // A folder was removed between its being listed and its being asked about.
      return read(api);
    }
  }

  private static View read(SyncthingApi api) {
    JsonNode status = api.get("/rest/system/status");
    String id = status.path("myID").asText();
    SortedMap<String, Folder> folders = new TreeMap<>();
    for (JsonNode folder : api.get("/rest/config/folders")) {
      folders.put(folder.path("id").asText(), folder(api, folder));
    }
    SortedMap<String, Device> devices = new TreeMap<>();
    JsonNode connections = api.get("/rest/system/connections").path("connections");
    JsonNode met = api.get("/rest/stats/device");
    for (JsonNode device : api.get("/rest/config/devices")) {
      String other = device.path("deviceID").asText();
      if (!other.equals(id)) {
        devices.put(other, device(api, device, connections.path(other), met.path(other), folders));
      }
    }
    SortedMap<String, String> pending = new TreeMap<>();
    api.get("/rest/cluster/pending/devices")
        .properties()
        .forEach(entry -> pending.put(entry.getKey(), entry.getValue().path("name").asText()));
    String version = api.get("/rest/system/version").path("version").asText();
    return new View(id, version, folders, devices, pending, offers(api));
  }

  private static Folder folder(SyncthingApi api, JsonNode folder) {
    boolean paused = folder.path("paused").asBoolean();
    String id = folder.path("id").asText();
    JsonNode status =
        paused ? folder.path("none") : api.get("/rest/db/status?folder=" + SyncthingApi.part(id));
    List<String> devices = new ArrayList<>();
    folder.path("devices").forEach(device -> devices.add(device.path("deviceID").asText()));
    return new Folder(
        folder.path("label").asText(),
        folder.path("path").asText(),
        folder.path("type").asText(),
        folder.path("ignoreDelete").asBoolean(),
        paused,
        devices,
        paused ? "paused" : status.path("state").asText(),
        status.path("error").asText().replaceFirst("(?<=^folder marker missing) .*", ""),
        status.path("globalBytes").asLong(),
        status.path("needBytes").asLong(),
        status.path("pullErrors").asLong(),
        status.path("pullErrors").asLong() > 0 ? Trouble.of(api, id) : List.of());
  }

  private static Device device(
      SyncthingApi api,
      JsonNode device,
      JsonNode connection,
      JsonNode met,
      SortedMap<String, Folder> folders) {
    String id = device.path("deviceID").asText();
    boolean connected = connection.path("connected").asBoolean();
    Map<String, Double> done = new TreeMap<>();
    Map<String, Long> lacks = new TreeMap<>();
    List<String> refuses = new ArrayList<>();
    List<String> silent = new ArrayList<>();
    Map<String, Long> changes = new TreeMap<>();
    folders.forEach(
        (name, folder) -> {
          if (folder.paused() || !folder.devices().contains(id)) {
            return;
          }
          JsonNode completion =
              api.get(
                  "/rest/db/completion?device=%s&folder=%s".formatted(id, SyncthingApi.part(name)));
          changes.put(name, completion.path("sequence").asLong());
          boolean isSilent = completion.path("sequence").asLong(1) == 0;
          // Versions before 1.20 do not say whether it has taken the folder.
          String said = completion.path("remoteState").asText();
          if (isSilent && !said.equals("valid")) {
            silent.add(name);
          }
          if (connected) {
            // Of one that has told of no file yet, Syncthing says that it has all.
            boolean hasNothing = isSilent && folder.bytes() > 0;
            done.put(name, hasNothing ? 0 : completion.path("completion").asDouble());
            lacks.put(name, hasNothing ? folder.bytes() : completion.path("needBytes").asLong());
            if (said.equals("notSharing")) {
              refuses.add(name);
            }
          }
        });
    return new Device(
        device.path("name").asText(),
        device.path("paused").asBoolean(),
        connected,
        connected || !met.path("lastSeen").asText("1970").startsWith("1970"),
        connection.path("address").asText(),
        done,
        lacks,
        refuses,
        silent,
        changes,
        Resources.texts(device.path("addresses")));
  }

  private static List<Offer> offers(SyncthingApi api) {
    List<Offer> offers = new ArrayList<>();
    api.get("/rest/cluster/pending/folders")
        .properties()
        .forEach(
            folder ->
                folder
                    .getValue()
                    .path("offeredBy")
                    .properties()
                    .forEach(
                        device ->
                            offers.add(
                                new Offer(
                                    folder.getKey(),
                                    device.getValue().path("label").asText(),
                                    device.getKey(),
                                    device.getValue().path("receiveEncrypted").asBoolean()))));
    return offers;
  }
}
