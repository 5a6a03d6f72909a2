package starling.partition.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import starling.partition.system.Scenario;
import starling.partition.system.Story;

/** Removes one part of a failing schedule after the other, as long as it still fails. */
final class Shrinker {
    /** Removing a part changes all later random numbers, so a race needs several attempts. */
    private static final int TIMINGS = 12;

    private Shrinker() {}

    static Simulation shrink(Simulation failing, Predicate<Simulation> fails) {
        Optional<Simulation> smaller = LongStream.range(0, TIMINGS).boxed()
                .flatMap(attempt -> smaller(failing)
                        .map(each -> new Simulation(each.scenario(), each.shape(), failing.timing() + attempt)))
                .filter(fails).findFirst();
        return smaller.map(next -> shrink(next, fails)).orElse(failing);
    }

    /** The largest reductions come first. */
    private static Stream<Simulation> smaller(Simulation simulation) {
        Scenario scenario = simulation.scenario();
        SimulatedCluster.Shape shape = simulation.shape();
        List<Scenario.Channel> channels = scenario.channels();
        List<Scenario> scenarios = new ArrayList<>();
        channels.forEach(only -> scenarios.add(with(scenario, List.of(only))));
        without(channels).filter(rest -> rest.size() > 1).forEach(rest -> scenarios.add(with(scenario, rest)));
        scenarios.add(new Scenario(scenario.seed(), scenario.fault(), scenario.role(), Scenario.SecondFault.NONE,
                scenario.backendFails(), scenario.repair(), channels));
        scenarios.add(
                new Scenario(scenario.seed(), scenario.fault(), scenario.role(), scenario.second(), false,
                        scenario.repair(), channels));
        channels.forEach(channel -> smaller(channel).forEach(other -> scenarios
                .add(with(scenario, channels.stream().map(each -> each.equals(channel) ? other : each).toList()))));
        return Stream.concat(scenarios.stream().map(each -> new Simulation(each, shape, simulation.timing())),
                Stream.of(
                        new SimulatedCluster.Shape(Math.max(shape.regular(), shape.nodes() - 1), shape.regular(),
                                shape.regions()),
                        new SimulatedCluster.Shape(shape.nodes(), shape.regular(), false))
                        .map(each -> new Simulation(scenario, each, simulation.timing())))
                .filter(each -> !each.equals(simulation));
    }

    private static Stream<Scenario.Channel> smaller(Scenario.Channel channel) {
        Story story = channel.story();
        List<Story> stories = new ArrayList<>();
        without(story.before()).forEach(rest -> stories.add(new Story(rest, story.during(), story.after())));
        without(story.during()).forEach(rest -> stories.add(new Story(story.before(), rest, story.after())));
        without(story.after()).forEach(rest -> stories.add(new Story(story.before(), story.during(), rest)));
        return Stream.concat(Stream.of(channel.with(story, 0, channel.delayMillis())),
                stories.stream().map(each -> channel.with(each, channel.viewers(), channel.delayMillis())));
    }

    private static Scenario with(Scenario scenario, List<Scenario.Channel> channels) {
        return new Scenario(scenario.seed(), scenario.fault(), scenario.role(), scenario.second(),
                scenario.backendFails(), scenario.repair(), channels);
    }

    /** The list without each of its elements in turn. */
    private static <T> Stream<List<T>> without(List<T> list) {
        return IntStream.range(0, list.size())
                .mapToObj(left -> IntStream.range(0, list.size()).filter(i -> i != left).mapToObj(list::get).toList());
    }
}
