package community.cloudy.agent.api.community;

import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.Query;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.api.stream.Listed;
import community.cloudy.agent.api.stream.Lists;
import community.cloudy.agent.api.stream.Watch;
import community.cloudy.agent.community.Community;
import community.cloudy.agent.community.CommunityJson;
import community.cloudy.agent.community.Coordinates;
import community.cloudy.base.Message;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.MemberStatus;
import community.cloudy.services.spi.Page;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.Flat;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Answers who the members are. */
final class MembersEndpoint {
  static final Set<String> PARAMETERS =
      Set.of("status", "name", "tag", "near", "sort", "limit", "cursor", "wait");

  static final int MAX_LIMIT = 100_000;
  private static final Comparator<Seen> BY_NAME = Comparator.comparing(seen -> seen.member.name());
  private static final Comparator<Seen> UNKNOWN_LAST =
      Comparator.comparing(seen -> seen.roundTrip.isEmpty());
  private static final Map<String, Comparator<Seen>> ORDERS =
      Map.of(
          "name", BY_NAME,
          "address", Comparator.comparing(seen -> seen.member.endpoint().toString()),
          "status", Comparator.comparing(seen -> seen.member.status()),
          "rtt", Comparator.comparing(seen -> seen.roundTrip.orElse(Duration.ZERO)));

  private final Community community;
  private final Lists lists;
  private final Supplier<String> address;

  record Asked(
      @Doc("Only members of this status; several mean any of them.") List<MemberStatus> status,
      @Doc("Only this member; several mean any of them.") List<String> name,
      @Doc("Only members with this tag, as key=value; several mean all of them.") List<String> tag,
      @Doc("The member from which round-trip times are estimated; by default this node.")
          Optional<String> near,
      @Doc(
              value =
                  "The sort order; a minus reverses it. With rtt, the nearest come first"
                      + " and unknown round-trip times last.",
              pattern = "-?(name|address|status|rtt)",
              fallback = "name")
          String sort,
      @Doc(
              value = "The maximum number of results.",
              min = 1,
              max = MAX_LIMIT,
              fallback = "" + MAX_LIMIT)
          int limit,
      @Doc(name = "wait", value = Watch.WAIT, fallback = "0s") Duration patience) {}

  record Members(
      @Doc("How many match, whatever the limit.") int total,
      @Doc("The member from which round-trip times are estimated.") String near,
      List<MemberJson> members) {}

  record MemberJson(@Flat Lasting lasting, @Flat Distance distance) {}

  /** What does not change all the time. */
  record Lasting(
      @Flat CommunityJson.About about,
      MemberProtocol protocol,
      @Doc("Only for the responding node: why it advertises this address.")
          Optional<String> addressReason) {}

  record MemberProtocol(int min, int max, int current, int serfMin, int serfMax, int serfCurrent) {
    static MemberProtocol of(Member.Versions versions) {
      return new MemberProtocol(
          versions.protocolMin(),
          versions.protocolMax(),
          versions.protocolCurrent(),
          versions.delegateMin(),
          versions.delegateMax(),
          versions.delegateCurrent());
    }
  }

  MembersEndpoint(Community community, Lists lists, Supplier<String> address) {
    this.address = address;
    this.community = community;
    this.lists = lists;
  }

  /** A member, and how far it is from where it is looked at. */
  private record Seen(Member member, Optional<Duration> roundTrip) {}

  CompletableFuture<Reply> answer(Call call) {
    Asked asked = call.query().as(Asked.class);
    Predicate<Member> filter = filter(asked);
    String near = asked.near().map(this::member).orElseGet(() -> community.localMember().name());
    Comparator<Seen> order = Query.made("sort", () -> order(asked.sort()));
    Optional<Page> page = call.query().page("members", "sort");
    Supplier<Listed<Seen>> list =
        () ->
            page.map(it -> new Listed<Seen>(it, seen -> seen.member.name()))
                .orElseGet(() -> new Listed<>(order, asked.limit()));
    return lists.answer(
        List.of("members", call.query().asked(), near),
        () -> render(filter, near, list.get()),
        call,
        asked.patience());
  }

  private static Predicate<Member> filter(Asked asked) {
    List<String[]> tags =
        asked.tag().stream().map(text -> Query.made("tag", () -> tag(text))).toList();
    return member ->
        (asked.status().isEmpty() || asked.status().contains(member.status()))
            && (asked.name().isEmpty() || asked.name().contains(member.name()))
            && tags.stream().allMatch(tag -> tag[1].equals(member.tags().get(tag[0])));
  }

  private static String[] tag(String text) {
    String[] parts = text.split("=", 2);
    if (parts.length < 2) {
      throw new IllegalArgumentException("must be key=value");
    }
    return parts;
  }

  private String member(String name) {
    if (community.members().stream().noneMatch(member -> member.name().equals(name))) {
      throw Query.refusal("near", Message.of("not-a-member"));
    }
    return name;
  }

  private static Comparator<Seen> order(String text) {
    boolean descending = text.startsWith("-");
    String field = descending ? text.substring(1) : text;
    Comparator<Seen> ascending = ORDERS.get(field);
    if (ascending == null) {
      throw new IllegalArgumentException(
          "must be name, address, status or rtt, or one after a minus");
    }
    Comparator<Seen> order = descending ? ascending.reversed() : ascending;
    return (field.equals("rtt") ? UNKNOWN_LAST.thenComparing(order) : order).thenComparing(BY_NAME);
  }

  private Reply render(Predicate<Member> filter, String near, Listed<Seen> list) {
    Coordinates coordinates = community.coordinates();

    community.members().stream()
        .filter(filter)
        .map(member -> new Seen(member, coordinates.roundTrip(near, member.name())))
        .forEach(
            seen -> list.add(seen, () -> lasting(seen.member), () -> Distance.of(seen.roundTrip)));
    return list.reply(new Members(list.total(), near, List.of()));
  }

  private Lasting lasting(Member member) {
    boolean isHere = member.name().equals(community.localMember().name());
    return new Lasting(
        CommunityJson.About.of(member),
        MemberProtocol.of(member.versions()),
        isHere ? Optional.of(address.get()) : Optional.empty());
  }
}
