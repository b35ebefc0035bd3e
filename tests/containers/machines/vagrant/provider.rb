# As the user's own Vagrantfile, this is merged into that of deploy/vms. It runs containers in the place of VMs.
Vagrant.configure("2") do |config|
  config.ssh.private_key_path = File.join(__dir__, "key")
  config.ssh.insert_key = false
  config.vm.provider "docker" do |docker, override|
    override.vm.box = nil
    docker.image = "wherry-test/vagrant-box"
    docker.has_ssh = true
    docker.create_args = %w[
      --privileged --userns=host --cgroupns=private --tty --tmpfs=/run:exec,mode=755 --volume=/var
      --network=test-wherry-vagrant --dns=127.0.0.1 --label=io.wherry.test=vagrant
    ]
  end
end
