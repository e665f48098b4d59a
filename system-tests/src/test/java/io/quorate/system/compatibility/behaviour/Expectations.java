package io.quorate.system.compatibility.behaviour;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.quorate.system.compatibility.Baseline;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The section of {@link #FILE} for one module of one release. The head of the file explains its keys. */
final class Expectations {
    static final String FILE = "released-tests.conf";

    /** An expectation of a released test that a correction has changed. */
    private record Correction(String test, String failsWith) {}

    private final int methods;
    private final List<String> leftOut = new ArrayList<>();
    private final List<String> leftOutMethods = new ArrayList<>();
    private final List<Correction> corrections = new ArrayList<>();

    Expectations(Config section) {
        this.methods = section.getInt("methods");
        for (Config entry : entries(section, "left-out")) {
            entry.getStringList("tests").forEach(name -> (name.contains("#") ? leftOutMethods : leftOut).add(name));
        }
        for (Config entry : entries(section, "corrected")) {
            corrections.add(new Correction(entry.getString("test"), text(entry, "fails-with")));
        }
    }

    static Expectations of(Baseline release, String module) {
        Config all = read();
        String section = ConfigUtil.joinPath(release.name(), module);
        if (!all.hasPath(section)) {
            throw new AssertionError(FILE + " has no section " + section + ". Add it, as for the earlier releases.");
        }
        return new Expectations(all.getConfig(section));
    }

    /** Returns the test classes that are not left out. Fails if the list names a class or package that is not there. */
    List<String> withoutLeftOut(List<String> tests) {
        for (String name : leftOut) {
            if (tests.stream().noneMatch(test -> covers(name, test))) {
                throw new AssertionError(FILE + " leaves out " + name + ", but there is no such test. Remove it.");
            }
        }
        return tests.stream()
                .filter(test -> leftOut.stream().noneMatch(name -> covers(name, test)))
                .toList();
    }

    List<String> leftOutMethods() {
        return leftOutMethods;
    }

    /** Takes the results of {@link TestRunner}, and describes each difference from the expected ones. */
    List<String> problems(Map<String, String> results) {
        List<String> problems = new ArrayList<>();
        results.forEach((test, failure) -> {
            if (!failure.isEmpty() && !isCorrected(test, failure)) {
                problems.add(test + " fails. Restore the behaviour. If the test expects a wrong result, list it as"
                        + " corrected in " + FILE + ".\n" + failure);
            }
        });
        for (Correction correction : corrections) {
            if (results.getOrDefault(correction.test(), "").isEmpty()) {
                problems.add(correction.test() + " is listed as corrected in " + FILE + ", but it does not fail."
                        + " Remove the entry, unless the correction has been lost.");
            }
        }
        if (results.size() < methods) {
            problems.add("Only " + results.size() + " test methods ran, but " + FILE + " requires " + methods
                    + ". Find out why the others were not selected or were skipped. These ran: " + results.keySet());
        }
        return problems;
    }

    private boolean isCorrected(String test, String failure) {
        return corrections.stream()
                .anyMatch(correction -> correction.test().equals(test) && failure.contains(correction.failsWith()));
    }

    private static Config read() {
        return ConfigFactory.parseResources(Expectations.class, FILE).resolve();
    }

    private static boolean covers(String classOrPackage, String test) {
        return ("." + test + ".").contains("." + classOrPackage + ".");
    }

    private static List<? extends Config> entries(Config section, String key) {
        List<? extends Config> entries = section.hasPath(key) ? section.getConfigList(key) : List.of();
        entries.forEach(entry -> text(entry, "reason"));
        return entries;
    }

    private static String text(Config entry, String key) {
        if (!entry.hasPath(key) || entry.getString(key).isBlank()) {
            throw new AssertionError(entry.origin().description() + ": the entry needs a text for '" + key + "'.");
        }
        return entry.getString(key);
    }
}
