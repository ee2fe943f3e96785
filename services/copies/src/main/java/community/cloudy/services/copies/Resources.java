package community.cloudy.services.copies;

import static community.cloudy.services.spi.Access.ADMIN;
import static community.cloudy.services.spi.Access.OPERATOR;

import community.cloudy.base.Message;
import community.cloudy.services.copies.keys.Sheet;
import community.cloudy.services.copies.neighbours.AllCopies;
import community.cloudy.services.copies.neighbours.Outcome;
import community.cloudy.services.copies.neighbours.OwnCopies;
import community.cloudy.services.copies.neighbours.View;
import community.cloudy.services.copies.store.Store;
import community.cloudy.services.spi.Access;
import community.cloudy.services.spi.Page;
import community.cloudy.services.spi.Resource;
import community.cloudy.services.spi.Resource.Answer;
import community.cloudy.services.spi.Resource.Call;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.settings.Values;
import java.util.List;
import java.util.Optional;

/** What the module answers by REST. */
final class Resources {
  private static final String NEIGHBOUR = "/neighbours/{node}";
  private static final String GUEST = "/guests/{node}";

  private Resources() {}

  @Doc(name = "CopiesRoom")
  record Room(
      @Doc("Nodes that have a quota here.") List<Store.Lodger> guests,
      @Doc("Nodes that request one.") List<Store.Wish> requests) {
    static Room of(Copies copies) {
      return new Room(
          copies.offered().map(Store::lodgers).orElse(List.of()),
          copies.offered().map(Store::wishes).orElse(List.of()));
    }
  }

  @Doc(name = "CopiesSheet")
  record SheetText(
      String node,
      @Doc("The recovery key: whoever has it can read all off-site backups.") String key,
      List<SheetPlace> places,
      @Doc("The password for opening the backups with plain restic.") String password,
      @Doc("All of it as a text to print.") String text,
      @Doc("Node, key and places as a QR code: a text for each row, with # for a dark square.")
          List<String> squares) {
    static SheetText of(OwnCopies own) {
      Sheet sheet = own.sheet();
      return new SheetText(
          sheet.node(),
          sheet.key(),
          sheet.places().stream().map(it -> new SheetPlace(it.node(), it.toString())).toList(),
          sheet.password(),
          own.offSite().sheetText(),
          sheet.squares());
    }
  }

  @Doc(name = "CopiesSheetPlace")
  record SheetPlace(String node, String address) {}

  @Doc(name = "CopiesParts")
  record Parts(@Doc("Any two of them make the recovery key.") List<String> parts) {}

  @Doc(name = "CopiesBroughtBack")
  record BroughtBack(int files) {}

  record RoomAsked(String node, @Doc("Such as 10g.") Optional<String> room) {}

  record RoomGiven(String node, @Doc("Such as 10g.") String room) {}

  record DiskAdded(String name, String folder) {}

  record FetchAsked(String stack, @Doc("A day, a time or an ID.") Optional<String> asOf) {}

  record TrialAsked(String stack) {}

  static List<Resource<Copies>> all() {
    return List.of(
        Resource.<Copies>get(
                OPERATOR,
                "/copies",
                "Returns the status of this node's off-site backups.",
                (it, call) -> Answer.json(it.own().view()))
            .answering(View.class),
        Resource.<Copies>get(
                OPERATOR,
                "/copies/all",
                "Lists all off-site backups, including older ones.",
                Resources::allCopies)
            .paged()
            .answering(AllCopies.class),
        post(
                "/neighbours",
                OPERATOR,
                "ask",
                "Requests a quota (`room`) from a `node`.",
                Resources::ask)
            .taking(RoomAsked.class)
            .answering(View.class),
        post(
                "/disks",
                ADMIN,
                "add-disk",
                "Adds a backup destination: `name` is its name, and `folder` is a folder"
                    + " on another disk or an rclone remote, such as `rclone:nas:backups`.",
                Resources::addDisk)
            .taking(DiskAdded.class)
            .answering(View.class),
        Resource.<Copies>change(
                "DELETE",
                OPERATOR,
                NEIGHBOUR,
                "leave",
                "Stops uploading backups to a neighbour.",
                (it, call) -> {
                  it.own().leave(call.at("node"));
                  return Answer.json(it.own().view());
                })
            .taking()
            .answering(View.class),
        begin(
                "/now",
                "copy",
                "Copies what is due now.",
                (it, call) -> Answer.begin("", it.own().now()))
            .taking(),
        begin(
                NEIGHBOUR + "/check",
                "check",
                "Reads all that a neighbour has.",
                (it, call) -> Answer.begin(call.at("node"), it.own().check(call.at("node"))))
            .taking(),
        begin(
                NEIGHBOUR + "/fetch",
                "fetch",
                "Puts the newest copy of a `stack` among this node's backups, or that `as_of` a day, a"
                    + " time or an ID.",
                Resources::fetch)
            .taking(FetchAsked.class),
        begin(
                "/trials",
                "trial",
                "Starts a `stack` from its copy, cut off from every network, and removes it.",
                Resources::trial)
            .taking(TrialAsked.class),
        post(
                "/sheet",
                ADMIN,
                "sheet",
                "Returns the recovery sheet.",
                (it, call) -> Answer.json(SheetText.of(it.own())))
            .taking()
            .answering(SheetText.class),
        post(
                "/sheet/parts",
                ADMIN,
                "split",
                "Returns three parts of the recovery key, of which any two suffice.",
                (it, call) -> Answer.json(new Parts(it.own().split())))
            .taking()
            .answering(Parts.class),
        Resource.<Copies>get(
                OPERATOR,
                "/guests",
                "Lists quotas and pending requests.",
                (it, call) -> Answer.json(Room.of(it)))
            .answering(Room.class),
        post(
                "/guests",
                OPERATOR,
                "allow",
                "Grants a `node` a quota (`room`), such as 10g, or changes it.",
                Resources::allow)
            .taking(RoomGiven.class)
            .answering(Room.class),
        Resource.<Copies>change(
                "DELETE",
                OPERATOR,
                GUEST,
                "refuse",
                "Rejects a node's request, or deletes the backups of a node that has a quota.",
                (it, call) -> {
                  it.store().refuse(call.at("node"));
                  return Answer.json(Room.of(it));
                })
            .taking()
            .answering(Room.class),
        post(
                GUEST + "/bring-back",
                OPERATOR,
                "bring-back",
                "Undeletes the backups that a node removed in the last 30 days.",
                (it, call) -> Answer.json(new BroughtBack(it.store().bringBack(call.at("node")))))
            .taking()
            .answering(BroughtBack.class));
  }

  private static Resource<Copies> post(
      String path,
      Access access,
      String action,
      String summary,
      Resource.Endpoint<Copies> endpoint) {
    return Resource.change("POST", access, path, action, summary, endpoint);
  }

  /** Returns a resource that answers with the job it begins. */
  private static Resource<Copies> begin(
      String path, String action, String summary, Resource.Endpoint<Copies> endpoint) {
    return post(path, OPERATOR, action, summary, endpoint).beginning(Outcome.class);
  }

  private static Answer allCopies(Copies copies, Call call) {
    Page.Slice<AllCopies.One> page =
        Page.slice(
            "copies/all",
            call.query(),
            copies.own().all().copies().stream(),
            it -> Page.key(it.made(), it.neighbour(), it.name(), it.node(), it.id()),
            Integer.MAX_VALUE);
    return Answer.json(page.more().in(new AllCopies(page.entries())));
  }

  private static Answer fetch(Copies copies, Call call) {
    FetchAsked asked = call.as(FetchAsked.class);
    return Answer.begin(
        asked.stack(), copies.own().fetch(call.at("node"), asked.stack(), asked.asOf().orElse("")));
  }

  private static Answer trial(Copies copies, Call call) {
    String stack = call.as(TrialAsked.class).stack();
    return Answer.begin(stack, copies.own().trial(stack));
  }

  static long room(String text) {
    try {
      long bytes = Values.bytes(text);
      if (bytes <= 0) {
        throw new ServiceException(Code.INVALID, Message.of("copies-quota-empty"));
      }
      return bytes;
    } catch (IllegalArgumentException e) {
      throw new ServiceException(Code.INVALID, Message.of("part-quota-invalid", e), e);
    }
  }

  private static Answer ask(Copies copies, Call call) {
    RoomAsked asked = call.as(RoomAsked.class);
    copies.own().ask(asked.node(), asked.room().map(Resources::room).orElse(0L));

    return Answer.json(copies.own().view());
  }

  private static Answer addDisk(Copies copies, Call call) {
    DiskAdded disk = call.as(DiskAdded.class);
    copies.own().add(disk.name(), disk.folder());
    return Answer.json(copies.own().view());
  }

  private static Answer allow(Copies copies, Call call) {
    RoomGiven given = call.as(RoomGiven.class);
    copies.allow(given.node(), room(given.room()));
    return Answer.json(Room.of(copies));
  }
}
