package community.cloudy.agent.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.agent.cli.Shell;
import community.cloudy.auth.AuditEntry.Outcome;
import community.cloudy.auth.Person;
import community.cloudy.auth.Role;
import community.cloudy.gossip.serf.MemberStatus;
import community.cloudy.services.spi.Page;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Long lists, page by page. */
final class CursorTest {
  @TempDir private Path folder;
  private ApiRig rig;

  @BeforeEach
  void start() throws IOException {
    rig = new ApiRig(folder);
  }

  @AfterEach
  void stop() {
    rig.close();
  }

  /** Returns a value of each entry of all pages; {@code between} runs after each page. */
  private List<String> walk(String path, String list, String value, IntConsumer between)
      throws IOException {
    List<String> all = new ArrayList<>();
    String cursor = "start";
    for (int number = 0; !cursor.isEmpty(); number++) {
      JsonNode page = rig.unix().get(path + "&cursor=" + cursor).json();
      assertThat(page.path(list)).as(page.toString()).isNotEmpty();
      page.path(list).forEach(entry -> all.add(entry.at(value).asText()));
      cursor = page.path("next_cursor").asText();
      between.accept(number);
    }
    return all;
  }

  private void join(String name) {
    rig.community().set(name, MemberStatus.ALIVE, Map.of());
  }

  private void note(String object) {
    rig.people().audit().recordUnknown("maria", "socket", "test", object, Outcome.DONE, "");
  }

  @Test
  void sendsEachMemberOnceWhileOthersComeAndGo() throws IOException {
    List.of("b", "d", "f", "h", "j").forEach(this::join);

    List<String> names =
        walk(
            "/v1/members?status=alive&limit=2",
            "members",
            "/name",
            page -> {
              if (page == 0) {
                rig.community().set("b", MemberStatus.LEFT, Map.of());
                List.of("a", "aa", "e").forEach(this::join);
              }
            });

    assertThat(names).containsExactly("attic", "b", "d", "e", "f", "h", "j");
    assertThat(rig.unix().get("/v1/members?limit=2").json().has("next_cursor")).isFalse();
  }

  @Test
  void pagesAListInMemoryNewestFirst() throws IOException {
    Person maria = new Person("maria", "", Role.ADMIN, Person.Means.LOCAL);
    IntConsumer make =
        number -> {
          rig.clock().advance(Duration.ofSeconds(1));
          rig.people().tokens().create(maria, "t" + number, Role.VIEWER, Optional.empty());
        };
    IntStream.range(0, 5).forEach(make);

    assertThat(walk("/v1/tokens?limit=2", "tokens", "/name", page -> make.accept(10 + page)))
        .containsExactly("t4", "t3", "t2", "t1", "t0");
  }

  @Test
  void keepsEntriesWithOneKeyTogether() {
    Page.Slice<String> page =
        Page.slice(
            "words",
            Map.of("cursor", "start", "limit", "1"),
            Stream.of("b", "a1", "a2"),
            it -> it.substring(0, 1),
            0);

    assertThat(page.entries()).containsExactly("a1", "a2");
    assertThat(page.more().nextCursor()).isPresent();
  }

  @Test
  void pagesEventsOldestFirst() throws IOException {
    List.of("a", "b", "c", "d").forEach(rig::publish);

    assertThat(walk("/v1/events?type=user&limit=2", "events", "/data/name", page -> {}))
        .containsExactly("a", "b", "c", "d");
  }

  @Test
  void readsTheAuditLogBeyondAThousandEntriesOfOneMoment() throws IOException {
    IntStream.range(0, 1100).forEach(number -> note("n" + number));
    List<String> all = IntStream.range(0, 1100).mapToObj(number -> "n" + (1099 - number)).toList();
    Shell shell = new Shell(rig.socket());

    assertThat(shell.run("audit", "--limit", "1050", "-o", "json")).isZero();
    assertThat(Json.read(shell.out().getBytes(StandardCharsets.UTF_8)).findValuesAsText("object"))
        .isEqualTo(all.subList(0, 1050));
    assertThat(walk("/v1/audit?limit=550", "entries", "/object", page -> note("later")))
        .isEqualTo(all);
  }

  @Test
  void refusesWhatIsNoCursorOfTheList() throws IOException {
    join("roof");
    String good =
        rig.unix().get("/v1/members?cursor=start&limit=1").json().path("next_cursor").asText();

    for (String path :
        List.of(
            "members?cursor=",
            "members?cursor=%3F%3F",
            "members?cursor=" + good.substring(0, good.length() - 1),
            "services?cursor=" + good,
            "audit?cursor=" + good,
            "events?cursor=" + good,
            "users?cursor=" + good)) {
      RawHttp.Answer answer = rig.unix().get("/v1/" + path);
      assertThat(answer.status()).as(path).isEqualTo(400);
      assertThat(answer.json().path("detail").asText()).contains("cursor=start");
    }
    for (String path :
        List.of(
            "members?cursor=start&sort=rtt", "members?cursor=start&limit=1001", "users?limit=5")) {
      assertThat(rig.unix().get("/v1/" + path).status()).as(path).isEqualTo(400);
    }
  }

  @Test
  void theLongListsTakeOne() {
    JsonNode paths = ApiDocument.current().path("paths");
    String lists =
        "accounts audit backups containers coordinates devices events images jobs members services sessions stacks tokens trust users volumes modules/graphs/devices";

    for (String list : lists.split(" ", -1)) {
      assertThat(paths.path("/v1/" + list).at("/get/parameters").findValuesAsText("name"))
          .as(list)
          .contains("cursor", "limit");
    }
  }
}
