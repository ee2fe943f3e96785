package community.cloudy.services.syncthing;

import static community.cloudy.services.spi.Access.OPERATOR;
import static community.cloudy.services.spi.Access.VIEWER;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Message;
import community.cloudy.services.spi.Resource;
import community.cloudy.services.spi.Resource.Answer;
import community.cloudy.services.spi.Resource.Call;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.json.Doc;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** What Syncthing's module answers by REST. */
final class Resources {
  private static final String FOLDER = "/folders/{folder}";
  private static final String DEVICE = "/devices/{device}";
  private static final int MAX_IGNORES = 1000;

  private Resources() {}

  record FolderList(List<FolderJson> folders) {}

  @Doc(name = "Folder")
  record FolderJson(
      String id,
      String label,
      String path,
      String type,
      @Doc("Whether what other devices delete stays here.") boolean keeps,
      boolean paused,
      String state,
      String error,
      long bytes,
      long bytesNeeded,
      long errors,
      @Doc("What cannot be synchronised, and why.") List<Trouble> troubles,
      @Doc("The ids of those it is shared with.") List<String> devices,
      @Doc("The names of those that have told of no file in it, or not taken it yet.")
          List<String> silent,
      @Doc(
              "Whether it came back without its index, as on a restored node, and only receives"
                  + " until it has what the others have.")
          boolean receivesFirst) {
    static FolderJson of(View view, String id, boolean receivesFirst) {
      View.Folder folder = Objects.requireNonNull(view.folders().get(id));
      return new FolderJson(
          id,
          folder.label(),
          folder.path(),
          folder.type(),
          folder.keeps(),
          folder.paused(),
          folder.state(),
          folder.error(),
          folder.bytes(),
          folder.needBytes(),
          folder.errors(),
          folder.troubles(),
          folder.devices(),
          view.silent(id),
          receivesFirst);
    }
  }

  record DeviceList(@Doc("This node's device.") String own, List<DeviceJson> devices) {}

  @Doc(name = "Device")
  record DeviceJson(
      String id,
      String name,
      boolean paused,
      boolean connected,
      String address,
      @Doc("In percent, by folder.") Map<String, Double> completion,
      @Doc("By folder.") Map<String, Long> bytesNeeded,
      @Doc("Folders that it was offered and has not taken.") List<String> notTaken,
      @Doc("Whether it was ever connected.") boolean met,
      @Doc("Whether its node announces another device by now.") boolean replaced) {
    static DeviceJson of(Syncthing syncthing, String id, View.Device device) {
      return new DeviceJson(
          id,
          device.name(),
          device.paused(),
          device.connected(),
          device.address(),
          device.done(),
          device.lacks(),
          device.refuses(),
          device.met(),
          syncthing.pairing().isReplaced(device.name(), id));
    }
  }

  static List<Resource<Syncthing>> all() {
    List<Resource<Syncthing>> all = new ArrayList<>(folders());
    all.addAll(devices());
    all.addAll(pairing());
    return all;
  }

  private static Resource<Syncthing> post(
      String path,
      String action,
      String summary,
      Resource.Endpoint<Syncthing> endpoint,
      String... fields) {
    return Resource.<Syncthing>change("POST", OPERATOR, path, action, summary, endpoint)
        .taking(fields);
  }

  private static List<Resource<Syncthing>> folders() {
    return List.of(
        Resource.<Syncthing>get(
                VIEWER, "/folders", "Lists the shared folders.", (s, call) -> folders(s))
            .answering(FolderList.class),
        post(
                "/folders",
                "folder.set",
                "Adds or changes a folder.",
                Resources::setFolder,
                "folder",
                "label",
                "path",
                "type",
                "versions")
            .answering(FolderList.class),
        Resource.<Syncthing>change(
                "DELETE",
                OPERATOR,
                FOLDER,
                "folder.forget",
                "Shares a folder no more; its files stay.",
                (s, call) -> {
                  s.folders().forget(call.at("folder"));
                  return folders(s);
                })
            .taking()
            .answering(FolderList.class),
        post(
                FOLDER + "/pause",
                "folder.pause",
                "Pauses a folder.",
                (s, call) -> paused(s, call, true))
            .answering(FolderList.class),
        post(
                FOLDER + "/resume",
                "folder.resume",
                "Goes on with a folder. One that runs and only receives sends from now on."
                    + " If `fetch` is true, one whose files are gone is fetched again.",
                (s, call) -> paused(s, call, false),
                "fetch")
            .answering(FolderList.class),
        post(
                FOLDER + "/keep",
                "folder.keep",
                "Has a folder keep what other devices delete, if `keep` is true, or follow them again.",
                (s, call) -> {
                  s.folders().keep(call.at("folder"), call.body().path("keep").asBoolean());
                  return folders(s);
                },
                "keep")
            .answering(FolderList.class),
        post(
                FOLDER + "/as-of",
                "version.restore",
                "Brings back each file that was changed or deleted since a `time`, as it was then. Newer files stay, and what is replaced becomes an old version.",
                Copies::asOf,
                "time")
            .answering(Copies.BroughtBack.class),
        post(
                FOLDER + "/scan",
                "folder.scan",
                "Looks for changes now.",
                (s, call) -> {
                  s.api().post("/rest/db/scan?folder=" + folder(s, call));
                  return folders(s);
                })
            .answering(FolderList.class),
        Resource.get(
            OPERATOR,
            FOLDER + "/errors",
            "Lists what of a folder cannot be synchronised.",
            (s, call) -> Answer.json(s.api().get("/rest/folder/errors?folder=" + folder(s, call)))),
        Resource.<Syncthing>get(
                OPERATOR,
                FOLDER + "/conflicts",
                "Lists the copies that were kept of files changed in two places.",
                Copies::conflicts)
            .answering(Copies.ConflictList.class),
        post(
                FOLDER + "/conflicts",
                "conflict.end",
                "Keeps one of two: the `copy` if `keep` is copy, or the file. The other becomes an"
                    + " old version.",
                Copies::choose,
                "copy",
                "keep")
            .answering(Copies.ConflictList.class),
        Resource.<Syncthing>get(
                OPERATOR,
                FOLDER + "/versions",
                "Lists the old versions of a folder's files.",
                Copies::versions)
            .answering(Copies.Versions.class),
        post(
                FOLDER + "/versions",
                "version.restore",
                "Brings back the `version` of a `file`; the one of today becomes an old version."
                    + " Without a `version`: all that is missing of a folder with that path.",
                Copies::restore,
                "file",
                "version")
            .answering(Copies.Versions.class),
        Resource.get(
            OPERATOR,
            FOLDER + "/ignores",
            "Lists which files of a folder are left alone.",
            (s, call) -> Answer.json(s.api().get("/rest/db/ignores?folder=" + folder(s, call)))),
        Resource.<Syncthing>change(
                "PUT",
                OPERATOR,
                FOLDER + "/ignores",
                "folder.ignore",
                "Sets which files of a folder are left alone, by Syncthing's patterns.",
                Resources::ignore)
            .taking("ignore"),
        post(
                FOLDER + "/share",
                "folder.share",
                "Shares a folder with a known device.",
                (s, call) -> {
                  s.share(call.at("folder"), Sharing.device(call.text("device")));
                  return folders(s);
                },
                "device")
            .answering(FolderList.class),
        post(
                FOLDER + "/unshare",
                "folder.unshare",
                "Shares a folder with a device no more.",
                (s, call) -> {
                  s.folders().unshare(call.at("folder"), Sharing.device(call.text("device")));
                  return folders(s);
                },
                "device")
            .answering(FolderList.class));
  }

  private static List<Resource<Syncthing>> devices() {
    return List.of(
        Resource.<Syncthing>get(
                VIEWER, "/devices", "Lists the known devices.", (s, call) -> devices(s))
            .answering(DeviceList.class),
        post(
                "/devices",
                "device.set",
                "Adds or changes a device by its id.",
                (s, call) -> {
                  DeviceId id = Sharing.device(call.text("device"));
                  String address = call.body().path("address").asText("");
                  if (!address.matches("(tcp://[A-Za-z0-9.:\\[\\]-]{1,100}:[0-9]{1,5})?")) {
                    throw new ServiceException(Code.INVALID, Message.of("device-address-form"));
                  }
                  List<String> addresses = address.isEmpty() ? List.of() : List.of(address);
                  s.sharing().device(id, call.text("name"), addresses);
                  s.sharing().connect(id);
                  return devices(s);
                },
                "device",
                "name",
                "address")
            .answering(DeviceList.class),
        Resource.<Syncthing>change(
                "DELETE",
                OPERATOR,
                DEVICE,
                "device.forget",
                "Forgets a device.",
                (s, call) -> {
                  s.sharing().forget(Sharing.device(call.at("device")));
                  return devices(s);
                })
            .taking()
            .answering(DeviceList.class),
        post(
                DEVICE + "/pause",
                "device.pause",
                "Pauses a device.",
                (s, call) -> {
                  s.sharing().pause(Sharing.device(call.at("device")), true);
                  return devices(s);
                })
            .answering(DeviceList.class),
        post(
                DEVICE + "/resume",
                "device.resume",
                "Goes on with a device.",
                (s, call) -> {
                  s.sharing().pause(Sharing.device(call.at("device")), false);
                  return devices(s);
                })
            .answering(DeviceList.class));
  }

  private static List<Resource<Syncthing>> pairing() {
    return List.of(
        post(
                "/sync",
                "sync.ask",
                "Shares a folder with a node, whose device its signed announcement names.",
                Inbox::sync,
                "node",
                "folder",
                "label",
                "path",
                "type",
                "versions")
            .answering(Inbox.Synced.class),
        Resource.<Syncthing>get(
                VIEWER,
                "/pending",
                "Lists who wants to connect, and what is offered.",
                (s, call) -> Inbox.pending(s, s.look()))
            .answering(Inbox.Pending.class),
        post(
                "/pending/accept",
                "sync.accept",
                "Lets a device in that wants to connect, or takes a folder that it offers.",
                Inbox::accept,
                "device",
                "folder",
                "label",
                "path",
                "type",
                "versions",
                "merge")
            .answering(Inbox.Pending.class),
        post(
                "/pending/reject",
                "sync.reject",
                "Answers no to a device that wants to connect, or to a folder that it offers.",
                Inbox::reject,
                "device",
                "folder")
            .answering(Inbox.Pending.class));
  }

  /** Returns the id of the folder that is called so, as a part of a path. */
  static String folder(Syncthing syncthing, Call call) {
    return syncthing.folders().part(call.at("folder"));
  }

  private static Answer ignore(Syncthing syncthing, Call call) {
    List<String> patterns = texts(call.body().path("ignore"));
    if (patterns.size() > MAX_IGNORES
        || patterns.stream().anyMatch(line -> !line.matches("[^\\p{Cntrl}]{0,256}"))) {
      throw Sharing.invalid(Message.of("ignore-bounds"));
    }
    String path = "/rest/db/ignores?folder=" + folder(syncthing, call);
    ObjectNode body = Syncthing.json();
    patterns.forEach(body.putArray("ignore")::add);
    syncthing.api().post(path, body);
    return Answer.json(syncthing.api().get(path));
  }

  static List<String> texts(JsonNode list) {
    List<String> texts = new ArrayList<>();
    list.forEach(one -> texts.add(one.asText()));
    return texts;
  }

  private static Answer setFolder(Syncthing syncthing, Call call) {
    String id = call.body().path("folder").asText("");
    if (id.isEmpty()) {
      syncthing.folders().add(call.text("label"), wanted(call));
    } else {
      syncthing.folders().set(id, wanted(call));
    }
    return folders(syncthing);
  }

  static Folders.Wanted wanted(Call call) {
    JsonNode body = call.body();
    return new Folders.Wanted(
        text(body, "label"),
        text(body, "path"),
        text(body, "type"),
        body.has("versions") ? Optional.of(body.path("versions").asInt(0)) : Optional.empty());
  }

  private static Optional<String> text(JsonNode body, String key) {
    return Optional.of(body.path(key).asText("")).filter(text -> !text.isEmpty());
  }

  private static Answer paused(Syncthing syncthing, Call call, boolean paused) {
    ObjectNode folder = syncthing.folders().there(call.at("folder"));
    if (!paused && call.body().path("fetch").asBoolean()) {
      syncthing.fetchAgain(call.at("folder"));
    } else if (paused || folder.path("paused").asBoolean()) {
      syncthing.folders().pause(call.at("folder"), paused);
    } else {
      // It runs: what is left to go on with is to send.
      syncthing.receiveFirst().release(syncthing.api(), folder.path("id").asText());
    }
    return folders(syncthing);
  }

  private static Answer folders(Syncthing syncthing) {
    View view = syncthing.look();
    return Answer.json(
        new FolderList(
            view.folders().keySet().stream()
                .map(id -> FolderJson.of(view, id, syncthing.receiveFirst().holds(id)))
                .toList()));
  }

  private static Answer devices(Syncthing syncthing) {
    View view = syncthing.look();
    return Answer.json(
        new DeviceList(
            view.id(),
            view.devices().entrySet().stream()
                .map(device -> DeviceJson.of(syncthing, device.getKey(), device.getValue()))
                .toList()));
  }
}
