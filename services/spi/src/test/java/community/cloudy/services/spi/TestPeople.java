package community.cloudy.services.spi;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** People with passwords, as a test says. */
public final class TestPeople implements People {
  private final Map<String, String> passwords = new ConcurrentHashMap<>();
  private final Map<String, Set<String>> groups = new ConcurrentHashMap<>();
  private final Map<String, Visitor> visitors = new ConcurrentHashMap<>();
  private final Set<String> codes = ConcurrentHashMap.newKeySet();
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private volatile boolean away;
  private volatile Optional<Duration> delay = Optional.empty();
  private volatile Optional<Directory> directory = Optional.empty();

  /** Lets somebody in. */
  public void add(String name, String password, Set<String> theirGroups) {
    passwords.put(name, password);
    groups.put(name, theirGroups);
  }

  /** Lets somebody in no more, and ends their sessions. */
  public void remove(String name) {
    passwords.remove(name);
    visitors.values().removeIf(visitor -> visitor.login().equals(name));
    listeners.forEach(Runnable::run);
  }

  /** Makes the directory answer, or not. */
  public void away(boolean now) {
    away = now;
  }

  /** Has everybody wait, as after too many wrong passwords. */
  public void delay(Duration before) {
    delay = Optional.of(before);
  }

  /** Sets what services may ask themselves. */
  public void directory(Directory now) {
    directory = Optional.of(now);
  }

  @Override
  public Optional<Directory> directory() {
    return directory;
  }

  @Override
  public Login enter(String name, String password, String from) {
    Login login = login(name, password, from);
    if (login instanceof Known known) {
      String session = UUID.randomUUID().toString();
      visitors.put(
          session,
          new Visitor(
              name,
              name + " Ñ.",
              known.groups(),
              Instant.now(),
              new People.AccountId("", true, Set.of(), Set.of())));
      return new Entered(session);
    }
    return login;
  }

  @Override
  public Login enter(String name, String password, String from, Optional<String> before) {
    boolean isTheirs =
        before.flatMap(this::visitor).filter(known -> known.login().equals(name)).isPresent();
    Login came = isTheirs ? login(name, password, from) : enter(name, password, from);
    if (came instanceof Known) {
      return new Entered(before.orElseThrow());
    } else if (came instanceof Entered) {
      before.ifPresent(this::leave);
    }
    return came;
  }

  /** Invites somebody. */
  public void invite(String code) {
    codes.add(code);
  }

  @Override
  public Login welcome(String code, String typed, String password, String from) {
    String name = typed.toLowerCase(Locale.ROOT);
    if (!codes.contains(code)) {
      return new Unwelcome(Unwelcome.Part.CODE);
    } else if (passwords.containsKey(name)) {
      return new Unwelcome(Unwelcome.Part.NAME);
    } else if (password.length() < 10) {
      return new Unwelcome(Unwelcome.Part.PASSWORD);
    }
    codes.remove(code);
    add(name, password, Set.of());
    return enter(name, password, from);
  }

  @Override
  public Optional<Visitor> visitor(String session) {
    return Optional.ofNullable(visitors.get(session));
  }

  @Override
  public void leave(String session) {
    visitors.remove(session);
    listeners.forEach(Runnable::run);
  }

  @Override
  public ModuleContext.Cancellable onLeave(Runnable listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  @Override
  public Login login(String name, String password, String from) {
    if (delay.isPresent()) {
      return new Unavailable("the test has had enough of wrong passwords", delay);
    } else if (away) {
      return new Unavailable("the test has taken the directory away");
    }
    return password.equals(passwords.get(name))
        ? new Known(name, groups.getOrDefault(name, Set.of()), false)
        : new Refused();
  }
}
