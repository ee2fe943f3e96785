package community.cloudy.containers.compose;

import community.cloudy.base.InvalidValueException;
import community.cloudy.base.Message;
import community.cloudy.containers.policy.MergedModel;
import community.cloudy.containers.policy.Refusal;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.policy.YamlReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The variables of one stack: puts them into its files, and keeps what was asked for. One that is
 * not set is never empty: it is a password that is made here, or somebody has to say it.
 */
public final class Variables {
  private static final Pattern PASSWORD =
      Pattern.compile(
          "(^|.*_)([A-Z0-9]*PASSWORD|PASS|PASSWD|PASSPHRASE|PWD?|SECRET)(_KEY|_[0-9]+)?");

  /** Passwords that somebody else knows already. */
  private static final Pattern ELSEWHERE =
      Pattern.compile(".*(MAIL|SMTP|IMAP|LDAP|OAUTH|OIDC|CLIENT|AWS|S3|API|VPN|PROXY).*");

  private static final Set<String> BUILT_IN = Set.of("COMPOSE_PROJECT_NAME", "HOME", "PWD");

  /** What stands for a variable that somebody has yet to set. */
  static final String UNSET = "1";

  private final Map<String, String> given;
  private final Map<String, String> before;
  private final Supplier<String> passwords;
  private final EnvValues envFiles;
  private final Set<Variable> uses = new LinkedHashSet<>();
  private final Map<String, String> added = new LinkedHashMap<>();
  private final List<Refusal> refusals = new ArrayList<>();
  private long length;

  /**
   * Creates those of a stack.
   *
   * @param stack its name
   * @param folder where it is, as its files call it
   * @param given what is set
   * @param before what the stack had, of which is taken what is needed and no longer set
   * @param passwords makes one
   */
  public Variables(
      String stack,
      Path folder,
      Map<String, String> given,
      Map<String, String> before,
      Supplier<String> passwords) {
    this(stack, folder, given, before, passwords, new EnvValues());
  }

  /** Creates the same; {@code envFiles} has read what is given, and reads the other env files. */
  public Variables(
      String stack,
      Path folder,
      Map<String, String> given,
      Map<String, String> before,
      Supplier<String> passwords,
      EnvValues envFiles) {
    this.envFiles = envFiles;
    this.given = new LinkedHashMap<>(given);
    this.given.putIfAbsent("HOME", "/root");
    this.given.putIfAbsent("PWD", folder.toString());
    this.given.put("COMPOSE_PROJECT_NAME", stack);
    this.before = Map.copyOf(before);
    this.passwords = passwords;
  }

  /** Asks for no variable whose only uses were overridden, or are in services that stay off. */
  void forgetUnused(MergedModel source) {
    Set<MergedModel.Place> used =
        Each.lines(source.model()).map(source::place).collect(Collectors.toSet());
    uses.removeIf(
        it ->
            it.state() == Variable.State.MISSING
                && !used.contains(new MergedModel.Place(it.file(), it.line())));
  }

  /** Returns what the files refer to, in their order. */
  public List<Variable> seen() {
    Map<String, Variable> seen = new LinkedHashMap<>();
    // One that must be set somewhere must be set.
    uses.forEach(
        use ->
            seen.merge(
                use.name(),
                use,
                (old, more) -> more.state().compareTo(old.state()) > 0 ? more : old));
    return List.copyOf(seen.values());
  }

  /** Returns what has to be set beside what was given, so that all stays as it is now. */
  public Map<String, String> added() {
    return Map.copyOf(added);
  }

  /** Returns what has to be changed before the files mean anything. */
  public List<Refusal> refusals() {
    List<Refusal> all = new ArrayList<>(envFiles.refusals());
    all.addAll(refusals);
    for (Variable variable : seen()) {
      if (variable.state() == Variable.State.MISSING) {
        all.add(
            new Refusal(
                "",
                variable.file(),
                variable.line(),
                needsValue(variable.name(), variable.purpose()),
                Message.of("fix-set-variable", variable.name())));
      }
    }
    return all;
  }

  static Message needsValue(String name, String purpose) {
    return Message.of(
        "variable-needs-value",
        name,
        purpose.isEmpty()
            ? Message.EMPTY
            : Message.of("part-after-colon", Message.uncoded(purpose)));
  }

  EnvValues envFiles() {
    return envFiles;
  }

  /** Returns a new password for {@code name}, if that is the name of one. */
  Optional<String> password(String name) {
    return isPassword(name.replaceAll("[^A-Za-z0-9]", "_"))
        ? Optional.of(passwords.get())
        : Optional.empty();
  }

  /** Returns the value of {@code name}, if it is set. */
  Optional<String> get(String name) {
    return Optional.ofNullable(given.get(name)).or(() -> Optional.ofNullable(added.get(name)));
  }

  /** Returns {@code tree} of {@code file} with all values in their places; keys stay. */
  Yaml fill(String file, Yaml tree, Map<String, String> defaults) {
    return fill(new Origin(file, defaults), tree, false);
  }

  /** A file, and the variables that count there if the stack's own set nothing. */
  private record Origin(String file, Map<String, String> defaults) {}

  private Yaml fill(Origin file, Yaml tree, boolean path) {
    if (tree instanceof Yaml.Items items) {
      return new Yaml.Items(
          items.line(), items.items().stream().map(item -> fill(file, item, path)).toList());
    }
    if (tree instanceof Yaml.Fields fields) {
      Map<String, Yaml.Field> filled = new LinkedHashMap<>();
      fields
          .fields()
          .forEach(
              (key, field) ->
                  filled.put(
                      key,
                      new Yaml.Field(
                          field.line(), fill(file, field.value(), path || key.equals("volumes")))));
      return new Yaml.Fields(fields.line(), filled);
    }
    Yaml.Scalar scalar = (Yaml.Scalar) tree;
    return scalar.text().indexOf('$') < 0 ? scalar : fill(file, scalar, path);
  }

  private Yaml.Scalar fill(Origin file, Yaml.Scalar scalar, boolean path) {
    try {
      String text = new Template(new Place(file, scalar.line(), path)).fill(scalar.text());
      length += text.length();
      if (length > YamlReader.MAX_LENGTH) {
        throw new InvalidValueException(Message.of("variables-too-long"));
      }
      return new Yaml.Scalar(scalar.line(), text, false);
    } catch (IllegalArgumentException e) {
      refusals.add(
          new Refusal(
              "", file.file(), scalar.line(), Message.from(e), Message.of("fix-change-that")));
      return new Yaml.Scalar(scalar.line(), "1", false);
    }
  }

  /** What references on one line stand for. */
  private final class Place implements Template.Values {
    private final Origin origin;
    private final int line;
    private final boolean path;

    Place(Origin origin, int line, boolean path) {
      this.origin = origin;
      this.line = line;
      this.path = path;
    }

    private void see(String name, Variable.State state, String standard, String purpose) {
      if (!BUILT_IN.contains(name)) {
        uses.add(new Variable(name, state, standard, origin.file(), line, purpose));
      }
    }

    @Override
    public Optional<String> get(String name) {
      Optional<String> value = Variables.this.get(name);
      Optional<String> there = Optional.ofNullable(origin.defaults().get(name));
      if (value.isPresent() ? given.containsKey(name) : there.isPresent()) {
        see(name, Variable.State.GIVEN, "", "");
      }
      return value.or(() -> there);
    }

    @Override
    public String otherwise(String name, String standard) {
      see(name, Variable.State.STANDARD, standard, "");
      return standard;
    }

    @Override
    public String missing(String name, String message) {
      if (before.containsKey(name)) {
        see(name, Variable.State.GIVEN, "", message);
        return added.computeIfAbsent(name, kept -> before.getOrDefault(name, ""));
      }
      if (isPassword(name)) {
        see(name, Variable.State.MADE, "", message);
        return added.computeIfAbsent(name, made -> passwords.get());
      }
      see(name, Variable.State.MISSING, "", message);
      // Something that fits, so that the rest can be judged all the same.
      return path ? unsetInMount(name) : UNSET;
    }
  }

  /** Returns what stands in a mount for a variable that somebody has yet to set. */
  static String unsetInMount(String name) {
    return "/" + name.toLowerCase(Locale.ROOT);
  }

  private static boolean isPassword(String name) {
    String upper = name.toUpperCase(Locale.ROOT);
    return PASSWORD.matcher(upper).matches() && !ELSEWHERE.matcher(upper).matches();
  }
}
