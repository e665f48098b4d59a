package io.quorate.system.sim;

import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.contract.AddressScenarios;
import io.quorate.testkit.contract.ChangeScenarios;
import io.quorate.testkit.contract.ClientScenarios;
import io.quorate.testkit.contract.ContradictionScenarios;
import io.quorate.testkit.contract.DepartureScenarios;
import io.quorate.testkit.contract.DirectoryScenarios;
import io.quorate.testkit.contract.MajorityScenarios;
import io.quorate.testkit.contract.SnapshotScenarios;
import io.quorate.testkit.contract.SubscriptionScenarios;
import io.quorate.testkit.contract.TimeScenarios;
import io.quorate.testkit.contract.UpgradeScenarios;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;

/** Runs the scenarios of the testkit under each protocol. For one kind: {@code ./quorate test ScenariosTest.RaftTime}. */
@Order(4)
class ScenariosTest {
    @Nested
    @Tag("slow")
    class OmniPaxosAddresses extends AddressScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.OMNIPAXOS.factory();
        }
    }

    @Nested
    @Tag("slow")
    class RaftAddresses extends AddressScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.RAFT.factory();
        }
    }

    @Nested
    @Tag("slow")
    class OmniPaxosChanges extends ChangeScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.OMNIPAXOS.factory();
        }
    }

    @Nested
    @Tag("slow")
    class RaftChanges extends ChangeScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.RAFT.factory();
        }
    }

    @Nested
    class OmniPaxosClients extends ClientScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.OMNIPAXOS.factory();
        }
    }

    @Nested
    class RaftClients extends ClientScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.RAFT.factory();
        }
    }

    @Nested
    @Tag("slow")
    class OmniPaxosMajorities extends MajorityScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.OMNIPAXOS.factory();
        }
    }

    @Nested
    @Tag("slow")
    class RaftMajorities extends MajorityScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.RAFT.factory();
        }
    }

    @Nested
    @Tag("slow")
    class OmniPaxosContradictions extends ContradictionScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.OMNIPAXOS.factory();
        }
    }

    @Nested
    @Tag("slow")
    class RaftContradictions extends ContradictionScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.RAFT.factory();
        }
    }

    @Nested
    @Tag("slow")
    class OmniPaxosDepartures extends DepartureScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.OMNIPAXOS.factory();
        }
    }

    @Nested
    @Tag("slow")
    class RaftDepartures extends DepartureScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.RAFT.factory();
        }
    }

    @Nested
    @Tag("slow")
    class OmniPaxosDirectories extends DirectoryScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.OMNIPAXOS.factory();
        }
    }

    @Nested
    @Tag("slow")
    class RaftDirectories extends DirectoryScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.RAFT.factory();
        }
    }

    @Nested
    @Tag("slow")
    class OmniPaxosSnapshots extends SnapshotScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.OMNIPAXOS.factory();
        }
    }

    @Nested
    @Tag("slow")
    class RaftSnapshots extends SnapshotScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.RAFT.factory();
        }
    }

    @Nested
    @Tag("slow")
    class OmniPaxosSubscriptions extends SubscriptionScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.OMNIPAXOS.factory();
        }
    }

    @Nested
    @Tag("slow")
    class RaftSubscriptions extends SubscriptionScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.RAFT.factory();
        }
    }

    @Nested
    @Tag("slow")
    class OmniPaxosTime extends TimeScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.OMNIPAXOS.factory();
        }
    }

    @Nested
    @Tag("slow")
    class RaftTime extends TimeScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.RAFT.factory();
        }
    }

    @Nested
    @Tag("slow")
    class OmniPaxosUpgrades extends UpgradeScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.OMNIPAXOS.factory();
        }
    }

    @Nested
    @Tag("slow")
    class RaftUpgrades extends UpgradeScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.RAFT.factory();
        }
    }
}
